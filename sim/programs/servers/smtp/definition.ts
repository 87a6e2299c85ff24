import type { ServerDefinition } from '../definition.ts';

/** The port of Mailpit and MailHog, which developers run. */
const PORT = 1025;

export const smtp: ServerDefinition = {
  name: 'smtp',
  faults: { role: 'third-party' },
  describeChange: ({ place, after }) => ({ kind: 'mail', name: place, after }),
  detection: {
    title: 'SMTP',
    holds: 'mail',
    image: /mailhog|mailpit|maildev|mailcatcher|mailcrab|smtp|inbucket|greenmail/,
    package: /^(nodemailer|emailjs|@nestjs-modules\/mailer|@adonisjs\/mail)$/,
    scheme: /^smtps?$/,
    variable: /SMTP|(^|_)E?MAIL(ER|HOG|PIT|DEV|TRAP)?_/,
    host: 'mail',
    port: PORT,
    ownVariable: /SMTP/i,
    needs: ['smtp-server', 'postal-mime'],
    login: 'if-asked',
    optionsOf: () => ({ port: PORT }),
  },
};
