/** Finds the routes with which a client gets an account and a session. */
import type { CodeRoute } from './code-routes/code-route.ts';
import type { Sources } from './sources.ts';

export interface Login {
  readonly logIn: CodeRoute;
  /** Makes an account. */
  readonly signUp: CodeRoute | undefined;
  /** Whether `signUp` makes the first account of a new installation, and so works only once. */
  readonly isShared: boolean;
  /** The path that gives a token against CSRF, and the header that takes it. */
  readonly csrf: { readonly path: string; readonly header: string } | undefined;
  /** The cookie in which the application expects its token. */
  readonly cookie: string | undefined;
}

const loggingIn = /\/((log|sign)[-_]?in|authenticate)(\/(email|local|password))?$/i;
const signingUp = /\/(register|registration|sign[-_]?up)(\/(email|local))?$/i;
const settingUp =
  /\/(set-?up|install|(create|register|first|init)[-_]?(admin|owner)|admin[-_]?(sign[-_]?up|register))$/i;
const ofOtherProviders =
  /ldap|oidc|oauth|saml|sso|guest|google|facebook|apple|github|magic|passkey|webauthn/i;
const setsUpOtherThing = /2fa|mfa|otp|two-?factor|password|mail|database/i;

export function findLogin(routes: readonly CodeRoute[], sources: Sources): Login | undefined {
  const posts = routes
    .filter(({ method, path }) => method === 'post' && !path.includes('{') && !ofOtherProviders.test(path))
    .sort((a, b) => a.path.length - b.path.length);
  const sure = posts.filter(({ fields }) => fields.some(({ name }) => /^pass(word)?$/i.test(name)));
  const possible = [...sure, ...posts.filter(({ fields }) => fields.length === 0)];
  const like = (among: readonly CodeRoute[], pattern: RegExp) => among.find(({ path }) => pattern.test(path));
  const logIn = like(possible, loggingIn) ?? like(sure, /\/(sessions?|tokens?|auth)$/);
  if (logIn === undefined) return undefined;
  // A product that begins with an administrator mostly lets nobody else sign up.
  const first = like(
    sure.filter(({ path }) => !setsUpOtherThing.test(path)),
    settingUp,
  );
  const parent = sure.find(({ path }) => path === logIn.path.replace(/\/[^/]*$/, ''));
  const csrf = routes.find(({ method, path }) => method === 'get' && /\/[cx]srf([-_/]?token)?$/i.test(path));
  const header = sources.first(/['"]((?:x-)?[cx]srf-token)['"]/i)?.groups[0] ?? 'x-csrf-token';
  return {
    logIn,
    signUp: first ?? like(possible, signingUp) ?? parent,
    isShared: first !== undefined,
    csrf: csrf && { path: csrf.path, header: header.toLowerCase() },
    cookie: sources.first(/\.cookies\??\.((?:access_?|auth_?)?token|jwt)\b(?!\()/i)?.groups[0],
  };
}
