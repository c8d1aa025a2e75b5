// The rules of `helm lint` for Chart.yaml. Models pkg/chart/v2/lint/rules/chartfile.go.
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../../api/shared/yaml/yaml-reader.ts';
import { quoted } from '../../../go-template/strings.ts';
import { fromJson, typeOf } from '../../../go-template/values.ts';
import type { ChartMetadata } from '../../chart/chart.ts';
import { decodeStruct, type Shape } from '../../chart/decode-struct.ts';
import { METADATA } from '../../chart/metadata.ts';
import { parseVersion } from '../../functions/semver/version.ts';
import { type Finding, findingsAt } from './findings.ts';

const EITHER = 'The value must be either "v1" or "v2"';
const STRICT_VERSION = /^(?:0|[1-9]\d*)(?:\.(?:0|[1-9]\d*)){2}(?:[-+]|$)/;

export function lintChartFile(text: string): readonly Finding[] {
  const decoded = decodeStruct(text, METADATA);
  if (!decoded.ok) return findingsAt('Chart.yaml', [['ERROR', `unable to parse YAML\n\t${decoded.problem}`]]);
  const {
    name = '',
    apiVersion = '',
    version = '',
    icon = '',
    type = '',
    ...lists
  } = decoded.value as Partial<ChartMetadata>;
  const read = readYaml(text);
  const written = read.ok && isPlainObject(read.value) ? read.value : {};
  const isVersion = typeof parseVersion(version) !== 'string';
  const notString = (key: string): string | false =>
    key in written &&
    typeof written[key] !== 'string' &&
    `${key} should be of type string but it's of type ${typeOf(fromJson(written[key]))}`;
  const strict = strictProblem(written, read.ok ? read.duplicates : []);
  const source = lists.sources?.find((url) => !isRequestUrl(url));
  return findingsAt('Chart.yaml', [
    ['WARNING', strict && `failed to strictly parse chart metadata file\n\t${strict}`],
    ['ERROR', name === '' ? 'name is required' : name.includes('/') && `chart name ${quoted(name)} is invalid`],
    [
      'ERROR',
      apiVersion === ''
        ? `apiVersion is required. ${EITHER}`
        : !/^v[12]$/.test(apiVersion) && `apiVersion '${apiVersion}' is not valid. ${EITHER}`,
    ],
    ['ERROR', notString('version')],
    ['ERROR', version === '' ? 'version is required' : !isVersion && `version '${version}' is not a valid SemVer`],
    ['ERROR', notString('appVersion')],
    ['ERROR', lists.maintainers?.map(maintainerProblem).find((problem) => problem !== false)],
    ['ERROR', source !== undefined && `invalid source URL '${source}'`],
    ['INFO', icon === '' && 'icon is recommended'],
    ['ERROR', icon !== '' && !isRequestUrl(icon) && `invalid icon URL '${icon}'`],
    [
      'ERROR',
      type !== '' &&
        apiVersion !== 'v2' &&
        `chart type is not valid in apiVersion '${apiVersion}'. It is valid in apiVersion 'v2'`,
    ],
    [
      'ERROR',
      (lists.dependencies ?? []).length > 0 &&
        apiVersion !== 'v2' &&
        `dependencies are not valid in the Chart file with apiVersion '${apiVersion}'. They are valid in apiVersion 'v2'`,
    ],
    ['WARNING', !(isVersion && STRICT_VERSION.test(version)) && `version '${version}' is not a valid SemVerV2`],
  ]);
}

function strictProblem(written: Readonly<Record<string, unknown>>, duplicates: readonly string[]): string | undefined {
  if (duplicates.length > 0) return `error converting YAML to JSON: yaml: unmarshal errors:\n${duplicates.join('\n')}`;
  const unknown = unknownField(written, METADATA);
  return unknown === undefined
    ? undefined
    : `error unmarshaling JSON: while decoding JSON: json: unknown field ${quoted(unknown)}`;
}

function unknownField(value: unknown, shape: Shape): string | undefined {
  if (typeof shape === 'string') return undefined;
  if ('items' in shape && Array.isArray(value))
    return value.map((item) => unknownField(item, shape.items)).find((key) => key !== undefined);
  if (!('fields' in shape) || !isPlainObject(value)) return undefined;
  const fields = new Map(Object.entries(shape.fields).map(([name, field]) => [name.toLowerCase(), field]));
  const unknownAt = (key: string): string | undefined => {
    const field = fields.get(key.toLowerCase());
    return field === undefined ? key : unknownField(value[key], field);
  };
  return Object.keys(value)
    .sort()
    .map(unknownAt)
    .find((key) => key !== undefined);
}

function maintainerProblem(maintainer: NonNullable<ChartMetadata['maintainers']>[number] | null): string | false {
  if (maintainer === null) return 'a maintainer entry is empty';
  const { name = '', email = '', url = '' } = maintainer;
  if (name === '') return 'each maintainer requires a name';
  if (email !== '' && !/^[^\s@]+@[^\s@.]+(?:\.[^\s@.]+)+$/.test(email))
    return `invalid email '${email}' for maintainer '${name}'`;
  return (
    url !== '' && !/^(?:[a-z]+:\/\/[^\s/]|[^\s/.]+\.)\S+$/i.test(url) && `invalid url '${url}' for maintainer '${name}'`
  );
}

function isRequestUrl(url: string): boolean {
  return /^[a-z][a-z\d+.-]*:/i.test(url);
}
