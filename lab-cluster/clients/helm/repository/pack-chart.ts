// Packs a chart into a .tgz file. Models pkg/chart/v2/util/save.go.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { toByteArray } from '../../../base/text/byte-text.ts';
import { BLOCK_BYTES, padded, writeHeader } from '../../../unix/archive/tar-header.ts';
import { compress } from '../../../unix/compress/gzip-format.ts';
import { bytesOfString } from '../../go-template/strings.ts';
import { type Chart, type ChartFile, fileOf } from '../chart/chart.ts';

export function packChart(chart: Chart, dateMs: number): Uint8Array {
  const facts = {
    type: 'file',
    mode: 0o644,
    uid: 0,
    gid: 0,
    userName: '',
    groupName: '',
    target: '',
    modifiedAt: Math.floor(dateMs / 1000),
  } as const;
  const entries = packedFiles(chart).map(({ name, text }) => {
    const content = bytesOfString(text);
    return (
      writeHeader({ ...facts, name: bytesOfString(`${chart.metadata.name}/${name}`), sizeBytes: content.length }) +
      padded(content)
    );
  });
  return toByteArray([...compress(entries.join('') + '\0'.repeat(2 * BLOCK_BYTES))].join(''));
}

/** Chart.yaml is written anew, without comments, and packed subcharts become folders. */
export function packedFiles(chart: Chart): readonly Pick<ChartFile, 'name' | 'text'>[] {
  const { metadata, templates, files, dependencies } = chart;
  // An old chart has its dependencies in requirements.yaml.
  const written = metadata.apiVersion === 'v1' ? { ...metadata, dependencies: undefined } : metadata;
  return [
    { name: 'Chart.yaml', text: yamlText(written) },
    ...['Chart.lock', 'values.yaml', 'values.schema.json'].flatMap((name) => fileOf(chart, name) ?? []),
    ...templates,
    ...files,
    ...dependencies.flatMap((subchart) =>
      packedFiles(subchart).map(({ name, text }) => ({ name: `charts/${subchart.metadata.name}/${name}`, text })),
    ),
  ];
}
