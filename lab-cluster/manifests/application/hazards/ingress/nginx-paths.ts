// The paths of an Ingress as ingress-nginx reads them: regular expressions, and what rewrite-target leaves of a
// request.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { annotationOf, rewriteTargetOf } from '../../../../unix/servers/ingress/rules/annotations.ts';
import { pathRefusal } from '../../../../unix/servers/ingress/rules/refusals.ts';
import { defineWording } from '../../finding.ts';
import { looksLikePattern, type PlacedPath, pathsOf } from '../../ingress-controller.ts';
import { annotationPath, patternHosts } from '../../ingress-nginx.ts';
import { forNginx } from './nginx-rule.ts';

const causes = defineWording({
  literalPattern: ({ text, plain, path }: { text: string; plain: string | undefined; path: Path }) => {
    const edits =
      plain === undefined || plain.endsWith('.')
        ? ([
            { op: 'set', path: annotationPath('use-regex'), value: 'true' },
            { op: 'set', path: [...path, 'pathType'], value: 'ImplementationSpecific' },
          ] as const)
        : ([
            { op: 'set', path: [...path, 'path'], value: plain || '/' },
            { op: 'set', path: [...path, 'pathType'], value: 'Prefix' },
          ] as const);
    return {
      state: 'answers 404',
      because: `ingress-nginx takes the path ${text} literally, because no Ingress of its host has the annotation use-regex`,
      repair: {
        ...safe(
          edits[0].value === 'true'
            ? 'Set use-regex to "true", with pathType ImplementationSpecific'
            : `Write ${edits[0].value} with pathType Prefix`,
        ),
        edits,
      },
    };
  },
  forbiddenCharacters: (evidence: {
    pathType: 'ImplementationSpecific' | 'Prefix' | 'Exact' | undefined;
    text: string;
    path: Path;
    isOnlyDot: boolean;
  }) => {
    const { pathType, text, path, isOnlyDot } = evidence;
    const rule = isOnlyDot
      ? 'before releases 1.12.6 and 1.13.2, ingress-nginx allows no dot'
      : 'since release 1.12, ingress-nginx allows only letters, digits and - _ . /';
    return {
      state: 'is denied by the webhook of ingress-nginx',
      because: `${rule} with pathType ${pathType}, and the path is ${text}`,
      repair: {
        ...safe('Set pathType to ImplementationSpecific'),
        edits: [{ op: 'set', path: [...path, 'pathType'], value: 'ImplementationSpecific' }],
      },
    };
  },
  lostPath: (evidence: {
    text: string;
    result: string;
    used: readonly number[];
    isPlain: boolean;
    pattern: string;
    isClear: boolean;
    lost: PlacedPath;
  }) => {
    const { text, result, used, isPlain, pattern, isClear, lost } = evidence;
    const edits = [
      { op: 'set', path: [...lost.path, 'path'], value: pattern },
      { op: 'set', path: [...lost.path, 'pathType'], value: 'ImplementationSpecific' },
      { op: 'set', path: annotationPath('rewrite-target'), value: `${result}$2` },
    ] as const;
    const why =
      used.length === 0 ? 'rewrite-target uses no capture group' : `that path has no capture group for $${used[0]}`;
    return {
      state: 'loses the paths of requests',
      because: `every request below ${text} reaches the backend as ${result}, because ${why}`,
      repair: {
        ...safe(
          `Capture the rest of the path, as in ${isPlain ? `${pattern} with the target ${result}$2` : '/shop(/|$)(.*) with the target /$2'}, or remove rewrite-target`,
        ),
        ...(isClear && { edits }),
      },
    };
  },
});

export const nginxPaths = forNginx(function* (ingress, { settings, hasWebhook }, around) {
  const isStored = ingress.metadata.resourceVersion !== undefined;
  for (const { host, place, path } of pathsOf(ingress)) {
    const { path: text = '/', pathType } = place;
    if (looksLikePattern(text) && !around.index(patternHosts).has(host)) {
      const plain = /^([-\w./]*?)\/?\*$/.exec(text)?.[1];
      yield {
        name: 'ingress-path-is-literal',
        outcome: around.scope === 'cluster' ? 'fails' : 'may-fail',
        path: [...path, 'path'],
        ...causes.literalPattern({ text, plain, path }),
      };
    } else if (settings.hasStrictPaths && pathRefusal(place, settings) !== undefined) {
      const isOnlyDot = pathRefusal(place, { allowsDotsInPaths: true }) === undefined;
      yield {
        name: 'ingress-path-type',
        outcome: hasWebhook && !isStored ? 'fails' : 'may-fail',
        path: [...path, 'pathType'],
        ...causes.forbiddenCharacters({ pathType, text, path, isOnlyDot }),
      };
    }
  }
});

export const nginxRewrite = forNginx(function* (ingress) {
  const { annotations } = ingress.metadata;
  const target = annotationOf(annotations, 'rewrite-target');
  // A named variable such as $request_uri can keep the path.
  if (target === undefined || /\$\D/.test(target)) return;
  const used = groupsUsedBy(target);
  const rewritten = pathsOf(ingress).filter(
    ({ place }) => place.pathType !== 'Exact' && rewriteTargetOf(annotations, place.path ?? '/') !== undefined,
  );
  const lost = rewritten.find(
    ({ place: { path = '/' } }) => !path.endsWith('$') && used.every((group) => group > groupsIn(path)),
  );
  if (lost === undefined) return;
  const { path: text = '/' } = lost.place;
  const result = target.replace(/\$\d/g, '') || '/';
  // A target that names one page is meant for all requests.
  if (used.length === 0 && !target.endsWith('/')) return;
  // A wildcard without a host is the default backend, which shows one page for all unknown addresses.
  if (used.length === 0 && !lost.host && /^\/\.?\*$/.test(text)) return;
  const pattern = text === '/' ? '/()(.*)' : `${text.replace(/\/$/, '')}(/|$)(.*)`;
  const isPlain = /^[-\w./]*$/.test(text);
  const isClear = rewritten.length === 1 && pathsOf(ingress).length === 1 && isPlain && result.endsWith('/');
  yield {
    name: 'rewrite-drops-path',
    outcome: 'may-fail',
    path: annotationPath('rewrite-target'),
    ...causes.lostPath({ text, result, used, isPlain, pattern, isClear, lost }),
  };
});

/** The first `$N` of a rewrite's target for which the path has no capture group. */
export function missingGroupOf(target: string, path: string): number | undefined {
  return groupsUsedBy(target).find((group) => group > groupsIn(path));
}

function groupsUsedBy(target: string): readonly number[] {
  return [...target.matchAll(/\$(\d)/g)].map(([, group]) => Number(group));
}

function groupsIn(pattern: string): number {
  return pattern.replace(/\\./g, '').match(/\((?!\?[:=!])/g)?.length ?? 0;
}
