// Declares style sheets for the compiler. An import with `{ type: 'text' }` gives the text of the file.
declare module '*.css' {
  const text: string;
  export default text;
}
