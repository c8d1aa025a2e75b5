// Gives a first installation the checksums of a release that has run for long.
// A chart that keeps a random password with `lookup` draws it twice at first: for the Secret, and for the checksum in
// the pod template. So only its first upgrade replaces the pods, whatever that upgrade changes.
import { readDocument } from '../../kubectl/yaml-documents.ts';
import type { Chart } from '../chart/chart.ts';
import type { ChartDocument, ChartRendering, Lookup } from '../render/render-types.ts';

const CHECKSUM = /(?<=^ +[\w./"-]*checksum[\w./"-]*: ["']?)[\da-f]{64}/gim;

export function hasUnsettledChecksums({ chart, documents }: ChartRendering): boolean {
  const looksUp = ({ templates, dependencies }: Chart): boolean =>
    templates.some(({ text }) => /\blookup\s+"v1"\s+"Secret"/.test(text)) || dependencies.some(looksUp);
  return looksUp(chart) && documents.some(({ text }) => text.search(CHECKSUM) >= 0);
}

/** Only checksums change, and only while all Secrets stay the same. */
export function withSettledChecksums(
  first: ChartRendering,
  render: (lookup: Lookup) => ChartRendering,
): ChartRendering {
  const secrets = first.documents.filter(({ kind }) => kind === 'Secret');
  const second = render((_version, kind, _namespace, name) => {
    const read = readDocument(secrets.find((each) => each.kind === kind && each.name === name)?.text ?? '');
    return read.ok && typeof read.value === 'object' ? (read.value ?? undefined) : undefined;
  });
  const contentOf = ({ kind, text }: ChartDocument): string =>
    kind === 'Secret' ? JSON.stringify(readDocument(text)) : text.replace(CHECKSUM, '');
  const [old, next] = [first, second].map(({ documents }) => documents.map(contentOf).join());
  return old === next ? { ...first, documents: second.documents } : first;
}
