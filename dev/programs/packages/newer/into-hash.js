/** The hash of a run covers the time of each event, but not what a program prints. */
export function intoHash(text) {
  setTimeout(
    () => {},
    [...text].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 7_919, 1),
  );
}
