// Runs one of the extension's own CommonJS bundles in a browser, and returns its exports.

/** The page's policy allows blobs and forbids `Function`. VS Code's web extension host runs every extension through `Function`. */
export async function runInBrowser(code: string): Promise<unknown> {
  const body = `const module = {};\n${code}\n`;
  // oxlint-disable-next-line typescript/no-implied-eval
  if (!('document' in globalThis)) return (new Function(`${body}return module.exports;`) as () => unknown)();
  const url = URL.createObjectURL(new Blob([body, 'export default module.exports;'], { type: 'text/javascript' }));
  return ((await import(url)) as { readonly default: unknown }).default;
}
