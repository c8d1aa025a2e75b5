// Creates the HTML page of the cluster view or of a lesson. Its policy allows only scripts and styles with the nonce of
// the page. Pure.

export interface PageParts {
  readonly title: string;
  readonly nonce: string;
  readonly cspSource: string;
  /**
   * The code itself. A file would be a second request, which passes a service worker, the window and the extension's
   * computer.
   */
  readonly script: string;
  /** A frame in the page inherits its policy, and an application's page has styles of its own. */
  readonly allowsInlineStyles?: boolean;
}

export function pageHtml({ title, nonce, cspSource, script, allowsInlineStyles = false }: PageParts): string {
  const policy = [
    "default-src 'none'",
    `script-src 'nonce-${nonce}'`,
    allowsInlineStyles ? "style-src 'unsafe-inline'" : `style-src ${cspSource} 'nonce-${nonce}'`,
    `font-src ${cspSource}`,
    `img-src ${cspSource} data:`,
  ].join('; ');
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta property="csp-nonce" content="${nonce}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<style nonce="${nonce}">html, body { margin: 0; padding: 0; height: 100%; }</style>
</head>
<body>
<script nonce="${nonce}">${withoutMarkup(script)}</script>
</body>
</html>
`;
}

/**
 * These two would end the element or hide its end. They occur only in strings and patterns, where the escape means the
 * same.
 */
function withoutMarkup(script: string): string {
  return script.replaceAll(/<(?=!--|\/script)/gi, '\\x3C');
}
