/** The start of a program that prints how it ends. It then ends with exit code 0, because any other would be a failure. */
export const printEnd = `
  for (const event of ['beforeExit', 'exit']) process.on(event, (code) => {
    console.log(event, code);
    if (event === 'exit') process.exitCode = 0;
  });`;
