// Breaks lines at spaces, as kubectl does for the descriptions of fields.

/** A word that is longer than a line stays whole. */
export function wrapped(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => {
      let used = 0;
      return line.replace(/(\s*)(\S+)/g, (whole, spaces: string, word: string) => {
        const fits = used + spaces.length + Math.min(word.length, width - 1) <= width;
        used = fits ? used + whole.length : word.length;
        return fits ? whole : `\n${word}`;
      });
    })
    .join('\n');
}
