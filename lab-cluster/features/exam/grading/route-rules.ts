// Reads the rules of an Ingress or HTTPRoute in one form.
import { valueAt } from '../../../clients/kubectl/values.ts';

export type Rule = Readonly<Record<'host' | 'type' | 'path' | 'headers' | 'backend', string>>;

export function rulesOf(kind: string, spec: unknown): readonly Rule[] {
  return kind === 'Ingress' ? ingressRules(spec) : routeRules(spec);
}

/** Sorts the rule that comes nearest to the request first. */
export function nearestTo(asked: Pick<Rule, 'host' | 'path'>): (a: Rule, b: Rule) => number {
  const shared = (path: string): number =>
    `${path}\n`.split('').findIndex((letter, index) => letter !== asked.path[index]);
  return (a, b) => Number(b.host === asked.host) - Number(a.host === asked.host) || shared(b.path) - shared(a.path);
}

function ingressRules(spec: unknown): readonly Rule[] {
  return listAt(spec, 'rules').flatMap((rule) =>
    listAt(rule, 'http.paths').map((each) => ({
      host: wordAt(rule, 'host'),
      type: wordAt(each, 'pathType'),
      path: wordAt(each, 'path'),
      headers: '',
      backend: `${wordAt(each, 'backend.service.name')}:${wordAt(each, 'backend.service.port.number') || wordAt(each, 'backend.service.port.name')}`,
    })),
  );
}

function routeRules(spec: unknown): readonly Rule[] {
  const pairs = (items: readonly unknown[], second: string): string =>
    items.map((each) => `${wordAt(each, 'name')}:${wordAt(each, second)}`).join(' ');
  return listAt(spec, 'rules').flatMap((rule) =>
    (listAt(rule, 'matches').length === 0 ? [{}] : listAt(rule, 'matches')).map((match) => ({
      host: listAt(spec, 'hostnames').join(' '),
      type: wordAt(match, 'path.type') || 'PathPrefix',
      path: wordAt(match, 'path.value') || '/',
      headers: pairs(listAt(match, 'headers'), 'value'),
      backend: pairs(listAt(rule, 'backendRefs'), 'port'),
    })),
  );
}

function listAt(value: unknown, path: string): readonly unknown[] {
  const found = valueAt(value, path.split('.'));
  return Array.isArray(found) ? found : [];
}

function wordAt(value: unknown, path: string): string {
  const found = valueAt(value, path.split('.'));
  return typeof found === 'string' || typeof found === 'number' ? String(found) : '';
}
