// Decides whether two spellings of a field mean the same to Kubernetes.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { compareQuantities, isQuantity } from '../../api/shared/quantities/quantity.ts';

type Fields = Readonly<Record<string, unknown>>;

const QUANTITIES =
  /(?:^|\.)(?:requests|limits|hard|used|capacity|allocatable|max|min|default|defaultRequest|sizeLimit|averageValue|divisor)(?:\.|$)/;
const FILE_PATHS = /\.(?:mountPath|subPath|workingDir|(?:local|hostPath|nfs|items\[\d+\])\.path)$/;
/** Without these fields, Kubernetes does not act as it does with 0 or false. */
const NOT_ZERO_BY_DEFAULT =
  /\b(?:allowPrivilegeEscalation|automountServiceAccountToken|hostUsers|ttlSecondsAfterFinished|tolerationSeconds)$/;

/** `parent`: the map that has the actual value. */
export function isSameValue(actual: unknown, wanted: unknown, path: string, parent: Fields): boolean {
  if (actual === undefined && /tolerations\[\d+\]\.operator$/.test(path)) return wanted === 'Equal';
  // The server leaves out most fields that are 0 or false.
  if (actual === undefined) return (wanted === 0 || wanted === false) && !NOT_ZERO_BY_DEFAULT.test(path);
  if (typeof actual === 'object' || typeof wanted === 'object') return false;
  const [left = '', right = ''] = [actual, wanted].map((value) =>
    typeof value === 'string' ? value : JSON.stringify(value),
  );
  if (left === right) return true;
  if (/^data\.|\b(?:labels|annotations)\./.test(path)) return false;
  if (QUANTITIES.test(path)) return isQuantity(left) && isQuantity(right) && compareQuantities(left, right) === 0;
  return canonical(left, path, parent) === canonical(right, path, parent);
}

/** The labels that a selector requires. `In` with one value equals a label. */
export function requiredLabels({ matchLabels, matchExpressions }: Fields): unknown {
  if (!Array.isArray(matchExpressions)) return matchLabels;
  const single = matchExpressions
    .filter(isPlainObject)
    .flatMap(({ key, operator, values }) =>
      operator === 'In' && Array.isArray(values) && values.length === 1 ? [[key, values[0]]] : [],
    );
  return single.length === 0 ? matchLabels : { ...Object.fromEntries(single), ...(matchLabels as Fields) };
}

function canonical(text: string, path: string, parent: Fields): string {
  if (FILE_PATHS.test(path)) {
    const names = text.split('/').filter((name) => name !== '' && name !== '.');
    return `${text.startsWith('/') ? '/' : ''}${names.join('/')}`;
  }
  if (/ontainers\[\d+\]\.image$/.test(path)) return text.replace(/^(?:docker\.io\/)?(?:library\/)?|:latest$/g, '');
  if (path.endsWith('.httpGet.path')) return text.replace(/^\//, '');
  if (path === 'spec.schedule')
    return text
      .trim()
      .replace(/\s+/g, ' ')
      .replace(/\b0(?=\d)/g, '');
  if (path === 'spec.externalName') return text.replace(/\.$/, '');
  return parent['pathType'] === 'Prefix' || parent['type'] === 'PathPrefix' ? text.replace(/\/$/, '') : text;
}
