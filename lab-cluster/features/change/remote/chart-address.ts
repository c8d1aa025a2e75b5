// Finds where a HelmRelease or an Application gets its remote charts.
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { stringAt } from '../../../clients/kubectl/values.ts';
import { pathInside } from '../../../manifests/project/files/patterns.ts';
import type { Owner } from '../../../manifests/project/project-types.ts';
import type { Setting } from '../touched/owners/setting.ts';

export interface ChartAddress {
  readonly repository: string;
  readonly name: string;
  /** It can be a range. */
  readonly version: string;
}

interface RemoteChart {
  /** The field of the owner that has the chart and its values. */
  readonly source: Path;
  /** Undefined if a download would not be enough to render the release. */
  readonly address: ChartAddress | undefined;
}

export function remoteChartsOf(owner: Owner, setting: Setting): readonly RemoteChart[] {
  const { object } = owner;
  if (!owner.leftOut.some(({ type }) => type === 'remote chart')) return [];
  if (object.kind === 'HelmRelease') return [{ source: ['spec'], address: fluxAddress(owner, setting) }];
  const sources = [['spec', 'source'], ...object.list('spec', 'sources').map((_, index) => ['spec', 'sources', index])];
  return sources.flatMap((source) =>
    object.text(...source, 'chart') ? { source, address: argoAddress(owner, source, setting) } : [],
  );
}

function fluxAddress(owner: Owner, setting: Setting): ChartAddress | undefined {
  const { object } = owner;
  const find = (reference: unknown): unknown => setting.referenced(reference, owner);
  const isReadable = (entry: unknown): boolean =>
    valueAt(entry, ['targetPath']) !== undefined ||
    (stringAt(entry, 'kind') === 'ConfigMap' && find(entry) !== undefined);
  if (!object.list('spec', 'valuesFrom').every(isReadable) || object.list('spec', 'postRenderers').length > 0)
    return undefined;
  const spec = object.at('spec', 'chart', 'spec') ?? valueAt(find(object.at('spec', 'chartRef')), ['spec']);
  const [ref, source] = [valueAt(spec, ['ref']), valueAt(spec, ['sourceRef'])];
  // A digest wins over the tag, and `valuesFiles` are inside the chart.
  if ((valueAt(ref, ['digest']) ?? valueAt(spec, ['valuesFiles'])) !== undefined) return undefined;
  if (stringAt(source, 'kind') === 'HelmRepository')
    return addressIn(
      stringAt(valueAt(find(source), ['spec']), 'url'),
      stringAt(spec, 'chart'),
      stringAt(spec, 'version'),
    );
  const [, registry, name] = /^(.*)\/([^/]+)\/?$/.exec(stringAt(spec, 'url') ?? '') ?? [];
  const version = stringAt(ref, 'semver') ?? stringAt(ref, 'tag');
  return version === undefined ? undefined : addressIn(registry, name, version);
}

function argoAddress({ object }: Owner, source: Path, { version: { project } }: Setting): ChartAddress | undefined {
  const mayLack = object.at(...source, 'helm', 'ignoreMissingValueFiles') === true;
  const exists = (file: string): boolean =>
    project.files.text(pathInside(project.root, file.replace(/^[^/]*/, '')) ?? '') !== undefined;
  const valueFiles = object.list(...source, 'helm', 'valueFiles').map(String);
  if (!valueFiles.every((file) => file.startsWith('$') && (mayLack || exists(file)))) return undefined;
  // Argo CD writes a registry without its scheme.
  const url = object.text(...source, 'repoURL')?.replace(/^(?!\w+:\/\/)/, 'oci://');
  return addressIn(url, object.text(...source, 'chart'), object.text(...source, 'targetRevision'));
}

/** Not with a login in the URL, which a message could show. */
function addressIn(repository = '', name = '', version = '*'): ChartAddress | undefined {
  return /^(?:https?|oci):\/\/[^@$?]+$/.test(repository) && name !== '' ? { repository, name, version } : undefined;
}
