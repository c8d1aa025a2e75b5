// Gives each URI a path, because a browser's files have many schemes, and lessons, charts and the workers use paths.
// Pure.

interface UriParts {
  readonly scheme: string;
  readonly authority: string;
  readonly path: string;
}

/** `vscode-vfs://github/a/b` becomes `/@vscode-vfs@github/a/b`. A plain `file:` keeps its path. */
export function pathOfParts({ scheme, authority, path }: UriParts): string {
  if (scheme === 'file' && authority === '' && !path.startsWith('/@')) return path;
  return `/@${scheme}@${encodeURIComponent(authority)}${path === '/' ? '' : path.replace(/^(?=[^/])/, '/')}`;
}

export function partsOfPath(path: string): UriParts {
  const [, scheme = 'file', authority = '', rest = path] = /^\/@([\w+.-]+)@([^/]*)(.*)$/s.exec(path) ?? [];
  return { scheme, authority: decodeURIComponent(authority), path: rest || '/' };
}

/** For the result of `Uri.toString`. Undefined for a document without a folder, such as `untitled:Untitled-1`. */
export function pathOfUriText(uri: string): string | undefined {
  const [, scheme, authority = '', path = ''] = /^([\w+.-]+):(?:\/\/([^/]*))?(\/[^?#]*)/.exec(uri) ?? [];
  return scheme && pathOfParts({ scheme, authority: decodeURIComponent(authority), path: decodeURIComponent(path) });
}
