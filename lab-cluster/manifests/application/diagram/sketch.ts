// The cards and lines of a diagram while they are collected, with the object behind each card and the place of each
// mistake.
import { groupOf } from '../../../api/custom/catalog-for.ts';
import { GATEWAY_GROUP } from '../../../api/gateway/types.ts';
import { kinds } from '../../../api/registry.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Card, CardKey, CardRole, Line } from '../../../pictures/diagram-types.ts';
import { lineKey } from '../../../pictures/line-key.ts';
import type { Application } from '../application.ts';
import type { Link, Mistake, ObjectName } from '../model-types.ts';
import { kindKeyOf, type Surroundings } from '../surroundings.ts';
import { POD_PATHS } from '../workload.ts';
import { factsOf } from './card-facts.ts';

const builtIn = new Map(kinds.map((kind) => [kind.kind, kind]));

export class Sketch {
  readonly application: Application;
  readonly cards = new Map<CardKey, Card>();
  readonly lines = new Map<string, Line>();
  /** The objects that users write, by key. Of several versions in files, the first one counts. */
  readonly objects = new Map<string, KubeObject>();
  /** The card that shows an object without a card of its own: the workload of a tag, or the Gateway of a proxy. */
  readonly hosts = new Map<string, CardKey>();
  /** The line at which each broken link breaks. */
  readonly breaks = new Map<Mistake, string>();
  /** The lines that show only what was probably meant. */
  readonly guesses = new Set<string>();
  /** By card: the names of Services that its variables name, but to which it gets no line. */
  readonly doubts = new Map<CardKey, Set<string>>();
  readonly #namespace: string;

  /** `namespace` is for manifests that name none. */
  constructor(application: Application, namespace: string) {
    this.application = application;
    this.#namespace = namespace;
    const { around } = application;
    for (const object of around.objects) {
      // The pods of a deleted workload outlive it for a moment, and are no workloads of their own.
      const owner = controllerOf(object);
      if (
        around.topOwner(object) !== object ||
        (isStored(object) && POD_PATHS.has(owner?.kind ?? '') && !owner?.apiVersion.includes('.'))
      )
        continue;
      const key = this.keyOf(object);
      const known = this.objects.get(key);
      if (known === undefined || (isStored(known) && !isStored(object))) this.objects.set(key, object);
    }
  }

  keyOf(object: KubeObject): string {
    return this.keyOfName(
      { kind: kindKeyOf(object), namespace: object.metadata.namespace, name: object.metadata.name },
      isStored(object),
    );
  }

  /** A custom kind is written `Certificate.cert-manager.io`. */
  keyOfName({ kind, namespace, name }: ObjectName, isComplete = false): string {
    const { plural, namespaced } = builtIn.get(kind) ?? customKind(kind, this.application.around);
    return namespaced && !(isComplete && namespace === undefined)
      ? `${plural}/${namespace ?? this.#namespace}/${name}`
      : `${plural}/${name}`;
  }

  /** The key of the card that shows the object. */
  cardOf(key: string): CardKey | undefined {
    return this.cards.has(key) ? key : this.hosts.get(key);
  }

  /** The objects that have a card of this role, with their keys. */
  shown(role: CardRole): readonly (readonly [CardKey, KubeObject])[] {
    return [...this.objects].filter(([key]) => this.cards.get(key)?.role === role);
  }

  /** A manifest without a namespace reaches objects in all of them, but the one in which it will be comes first. */
  targetsOf({ from, wants, targets }: Link): readonly KubeObject[] {
    if (targets.length < 2) return targets;
    const namespace = wants.namespace ?? from.metadata.namespace ?? this.#namespace;
    const own = targets.filter(({ metadata }) => (metadata.namespace ?? this.#namespace) === namespace);
    return own.length > 0 ? own : targets;
  }

  add(object: KubeObject, role: CardRole): CardKey {
    const key = this.keyOf(object);
    const known = this.cardOf(key);
    if (known !== undefined) return known;
    this.cards.set(key, this.cardFor(object, role));
    return key;
  }

  cardFor(object: KubeObject, role: CardRole): Card {
    const exists = this.application.around.scope === 'cluster' || isStored(object);
    return {
      ...bareCard(this.keyOf(object), role, object.kind, exists ? 'exists' : 'planned'),
      ...factsOf(object, role),
    };
  }

  /** The card of an object that something names, and that is not among the objects. */
  addAbsent(wants: ObjectName, role: CardRole, more: Partial<Card> & Pick<Card, 'presence'>): CardKey {
    const key = this.keyOfName(wants);
    if (this.cardOf(key) === undefined)
      this.cards.set(key, { ...bareCard(key, role, wants.kind, more.presence), ...more });
    return this.cardOf(key) ?? key;
  }

  /**
   * The card of the object that a link has not found. In files it may exist elsewhere, unless a near miss shows the
   * mistake.
   */
  addWanted({ wants, state }: Link, role: CardRole): CardKey {
    const isMissing = this.application.around.scope === 'cluster' || state === 'broken';
    return this.addAbsent(wants, role, { presence: isMissing ? 'missing' : 'elsewhere' });
  }

  change(key: CardKey, changes: (card: Card) => Partial<Card>): void {
    const card = this.cards.get(key);
    if (card !== undefined) this.cards.set(key, { ...card, ...changes(card) });
  }

  /** Lets the card `host` show objects instead of cards of their own. They must not have lines yet. */
  absorb(keys: readonly string[], host: CardKey): void {
    const fresh = keys.filter((key) => !this.hosts.has(key) && key !== host);
    for (const key of fresh) {
      this.cards.delete(key);
      this.hosts.set(key, host);
    }
    this.change(host, ({ standsFor = [] }) => ({ standsFor: [...standsFor, ...fresh] }));
  }

  /** The same for objects like the host's own, whose number the card then says. */
  gather(keys: readonly string[], host: CardKey): void {
    this.absorb(keys, host);
    this.change(host, ({ standsFor = [] }) => ({ facts: [`and ${standsFor.length} more`] }));
  }

  /** Several links between two cards share one line. */
  connect(from: CardKey, to: CardKey, role: Line['role'], link?: Link): void {
    if (from === to) return;
    const key = lineKey(from, to);
    const known = this.lines.get(key);
    const isSeen = link?.isSeen === true || known?.evidence === 'seen';
    const evidence = isSeen ? 'seen' : role === 'calls' ? 'named' : 'wired';
    const isBroken = known?.isBroken === true || (link !== undefined && isCut(link));
    const isAssumed = !isSeen && (link?.isAssumed ?? known?.isAssumed);
    const label = known?.label || (link?.setting ?? '');
    this.lines.set(key, {
      key,
      from,
      to,
      role,
      evidence,
      label,
      ...(isBroken && { isBroken }),
      ...(isAssumed && { isAssumed }),
    });
    if (link?.state === 'broken' && !this.breaks.has(link.mistake)) this.breaks.set(link.mistake, key);
  }
}

/** A Service that only may fail still has its endpoints, and a mistake that can hang has no effect yet. */
function isCut(link: Link): boolean {
  if (link.state !== 'broken') return false;
  const { outcome } = link.mistake;
  return outcome === 'fails' || link.targets.length === 0 || (outcome === 'may-fail' && link.role === 'calls');
}

export function isStored({ metadata }: KubeObject): boolean {
  return Boolean(metadata.uid);
}

export function bareCard(key: CardKey, role: CardRole, kind: string, presence: Card['presence']): Card {
  const [, first = kind, second] = key.split('/');
  const [namespace, name] = second === undefined ? ['', first] : [first, second];
  return { key, role, kind, namespace, name, presence, facts: [], labels: [], tags: [], assumed: [] };
}

interface Resource {
  readonly plural: string;
  readonly namespaced: boolean;
}

/** Without its definition, a kind has the plural that kubectl would guess. */
function customKind(written: string, around: Surroundings): Resource {
  const kindKey = written.includes('.') ? written : `${written}.${GATEWAY_GROUP}`;
  const defined = around.index(definedKinds).get(kindKey);
  if (defined !== undefined) return defined;
  const [kind = '', ...group] = kindKey.split('.');
  const word = kind.toLowerCase();
  const plural = /[^aeiou]y$/.test(word)
    ? `${word.slice(0, -1)}ies`
    : /(?:s|x|ch|sh)$/.test(word)
      ? `${word}es`
      : `${word}s`;
  return { plural: [plural, ...group].join('.'), namespaced: !/^Cluster.|Class$/.test(kind) };
}

function definedKinds(around: Surroundings): ReadonlyMap<string, Resource> {
  return new Map(
    around.ofKind('CustomResourceDefinition').map((definition) => {
      const [kind, group, scope] = [['names', 'kind'], ['group'], ['scope']].map((path) =>
        String(valueAt(definition, ['spec', ...path])),
      );
      return [`${kind}.${group}`, { plural: definition.metadata.name, namespaced: scope === 'Namespaced' }];
    }),
  );
}

export function isCustom(object: KubeObject): boolean {
  return kindKeyOf(object) !== object.kind && groupOf(object.apiVersion) !== '';
}
