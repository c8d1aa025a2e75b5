// The kinds of files that commands write, and how to recognise an earlier one by its first bytes.
import { constants, gunzipSync } from 'node:zlib';
import { isJunitXml } from '../base/text/junit.ts';
import { isSvg } from '../base/text/xml.ts';

export interface OutputKind {
  /** Completes "it is not …". */
  readonly name: string;
  readonly matches: (start: Buffer) => boolean;
  readonly createsFolders?: true;
  /** For files that hold secrets. */
  readonly mode?: number;
}

const textLike =
  (pattern: RegExp) =>
  (start: Buffer): boolean =>
    pattern.test(start.toString());

export const OUTPUT_KINDS = {
  trace: { name: 'an earlier trace', matches: textLike(/^\s*\{\s*"traceHash":/) },
  junit: { name: 'a JUnit report', matches: (start) => isJunitXml(start.toString()), createsFolders: true },
  csv: { name: 'the table of a class', matches: textLike(/^\uFEFF"Name","File",/), createsFolders: true },
  svg: { name: 'an SVG image', matches: (start) => isSvg(start.toString()) },
  session: { name: 'a session file', matches: isSession, mode: 0o600 },
  auditLog: { name: 'an audit log', matches: textLike(/^(?:\{.*"auditID":|\S+ AUDIT: )/) },
  kubeconfig: { name: 'a kubeconfig that kubelab wrote', matches: isOwnKubeconfig },
} as const satisfies Readonly<Record<string, OutputKind>>;

/** A merged kubeconfig also has the entries of other clusters. */
function isOwnKubeconfig(start: Buffer): boolean {
  const names = start.toString().match(/ name: .*/g) ?? [];
  return names.length === 3 && names[0] === ' name: kubelab';
}

/** A packed chart is a gzip file too. */
function isSession(start: Buffer): boolean {
  try {
    return gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH }).toString().startsWith('{"kubelab":"session"');
  } catch {
    return false;
  }
}
