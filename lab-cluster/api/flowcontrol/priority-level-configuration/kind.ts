// PriorityLevelConfiguration: how many requests of a level run at once, and whether the others wait or are rejected.
// Models pkg/apis/flowcontrol/validation/validation.go.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn, NONE } from '../../shared/columns.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import type { Condition, KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';

export interface Queuing {
  readonly queues?: number;
  readonly handSize?: number;
  readonly queueLengthLimit?: number;
}

export interface PriorityLevelSpec {
  readonly type: string;
  readonly limited?: {
    readonly nominalConcurrencyShares?: number;
    readonly lendablePercent?: number;
    readonly borrowingLimitPercent?: number;
    readonly limitResponse?: { readonly type?: string; readonly queuing?: Queuing };
  };
  readonly exempt?: { readonly nominalConcurrencyShares?: number; readonly lendablePercent?: number };
}

export interface PriorityLevelConfiguration extends KubeObject {
  readonly apiVersion: 'flowcontrol.apiserver.k8s.io/v1';
  readonly kind: 'PriorityLevelConfiguration';
  readonly spec: PriorityLevelSpec;
  readonly status: { readonly conditions?: readonly Condition[] };
}

const DEFAULT_SHARES = 30;
const DEFAULT_QUEUING = { queues: 64, handSize: 8, queueLengthLimit: 50 };

export const priorityLevelConfigurations: Kind<PriorityLevelConfiguration> = defineKind<PriorityLevelConfiguration>({
  group: 'flowcontrol.apiserver.k8s.io',
  version: 'v1',
  kind: 'PriorityLevelConfiguration',
  plural: 'prioritylevelconfigurations',
  singular: 'prioritylevelconfiguration',
  shortNames: [],
  categories: [],
  namespaced: false,
  simplified: 'Stored and checked as in Kubernetes; requests are not queued.',
  unconditionalUpdate: false,
  subresources: ['status'],
  setDefaults: (level) => {
    const { limited, exempt } = writable((level.spec ??= { type: '' }));
    level.status ??= {};
    if (exempt !== undefined) {
      exempt.nominalConcurrencyShares ??= 0;
      exempt.lendablePercent ??= 0;
    }
    if (limited === undefined) return;
    limited.nominalConcurrencyShares ??= DEFAULT_SHARES;
    limited.lendablePercent ??= 0;
    const queuing = limited.limitResponse?.queuing;
    if (queuing === undefined) return;
    queuing.queues ||= DEFAULT_QUEUING.queues;
    queuing.handSize ||= DEFAULT_QUEUING.handSize;
    queuing.queueLengthLimit ||= DEFAULT_QUEUING.queueLengthLimit;
  },
  prepareForCreate: (level) => {
    beginGeneration(level);
    writable(level).status = {};
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: keepSpec,
  validate: validatePriorityLevel,
  validateStatusUpdate: () => [],
  columns: [
    nameColumn,
    column('Type', 'Limited, or Exempt from all limits.', ({ spec }) => spec.type),
    column(
      'NominalConcurrencyShares',
      'Its share of the requests that run at the same time.',
      ({ spec }) => spec.limited?.nominalConcurrencyShares ?? NONE,
    ),
    column(
      'Queues',
      'The number of queues for waiting requests.',
      ({ spec }) => spec.limited?.limitResponse?.queuing?.queues ?? NONE,
    ),
    column(
      'HandSize',
      'The number of queues from which a flow gets the shortest.',
      ({ spec }) => spec.limited?.limitResponse?.queuing?.handSize ?? NONE,
    ),
    column(
      'QueueLengthLimit',
      'The largest number of requests in a queue.',
      ({ spec }) => spec.limited?.limitResponse?.queuing?.queueLengthLimit ?? NONE,
    ),
    ageColumn,
  ],
});

const MAX_QUEUES = 10_000_000;
const MAX_HASH_BITS = 60;
const LEVEL_TYPES = ['Exempt', 'Limited'];
const RESPONSES = ['Queue', 'Reject'];

function validatePriorityLevel(
  { metadata, spec }: PriorityLevelConfiguration,
  release: Release,
): readonly FieldError[] {
  const errors: Errors = [];
  const { type, limited, exempt } = spec;
  if ((metadata.name === 'exempt') !== (type === 'Exempt'))
    errors.push(invalid('spec.type', type, "must be 'Exempt' if and only if `name` is 'exempt'"));
  if (type === 'Exempt') {
    if (limited !== undefined) errors.push(forbidden('spec.limited', 'must be nil if the type is not Limited'));
    else if (exempt !== undefined) validateShares(errors, 'spec.exempt', exempt);
  } else if (type === 'Limited') {
    if (exempt !== undefined) errors.push(forbidden('spec.exempt', 'must be nil if the type is Limited'));
    if (limited === undefined) errors.push(required('spec.limited', 'must not be empty when type is Limited'));
    else validateLimited(errors, 'spec.limited', limited, release);
  } else errors.push(unknownType('spec.type', type, LEVEL_TYPES, release));
  return errors;
}

interface Shares {
  readonly nominalConcurrencyShares?: number;
  readonly lendablePercent?: number;
}

function validateShares(
  errors: Errors,
  at: string,
  { nominalConcurrencyShares: shares = 0, lendablePercent: lendable }: Shares,
): void {
  if (shares < 0) errors.push(invalid(`${at}.nominalConcurrencyShares`, shares, 'must be a non-negative integer'));
  if (lendable !== undefined && (lendable < 0 || lendable > 100))
    errors.push(invalid(`${at}.lendablePercent`, lendable, 'must be between 0 and 100, inclusive'));
}

function validateLimited(
  errors: Errors,
  at: string,
  limited: NonNullable<PriorityLevelSpec['limited']>,
  release: Release,
): void {
  const { limitResponse: { type = '', queuing } = {}, borrowingLimitPercent: borrowing } = limited;
  const { lendablePercent: _lendable, ...shares } = limited;
  validateShares(errors, at, shares);
  const here = `${at}.limitResponse`;
  if (type === 'Reject') {
    if (queuing !== undefined)
      errors.push(forbidden(`${here}.queuing`, 'must be nil if limited.limitResponse.type is not Limited'));
  } else if (type === 'Queue') {
    if (queuing === undefined)
      errors.push(required(`${here}.queuing`, 'must not be empty if limited.limitResponse.type is Limited'));
    else validateQueuing(errors, `${here}.queuing`, queuing);
  } else errors.push(unknownType(`${here}.type`, type, RESPONSES, release));
  validateShares(errors, at, limited.lendablePercent === undefined ? {} : { lendablePercent: limited.lendablePercent });
  if (borrowing !== undefined && borrowing < 0)
    errors.push(invalid(`${at}.borrowingLimitPercent`, borrowing, 'if specified, must be a non-negative integer'));
}

function validateQueuing(
  errors: Errors,
  at: string,
  { queues = 0, handSize = 0, queueLengthLimit = 0 }: Queuing,
): void {
  if (queueLengthLimit <= 0) errors.push(invalid(`${at}.queueLengthLimit`, queueLengthLimit, 'must be positive'));
  if (queues <= 0) errors.push(invalid(`${at}.queues`, queues, 'must be positive'));
  else if (queues > MAX_QUEUES) errors.push(invalid(`${at}.queues`, queues, `must not be greater than ${MAX_QUEUES}`));
  if (handSize <= 0) errors.push(invalid(`${at}.handSize`, handSize, 'must be positive'));
  else if (handSize > queues)
    errors.push(invalid(`${at}.handSize`, handSize, `should not be greater than queues (${queues})`));
  else if (entropyBits(queues, handSize) > MAX_HASH_BITS) {
    const rule = `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than ${MAX_HASH_BITS}`;
    errors.push(invalid(`${at}.handSize`, handSize, rule));
  }
}

/** Models shufflesharding.RequiredEntropyBits. */
function entropyBits(deck: number, hand: number): number {
  return Math.ceil(Math.log2(deck) * hand);
}

function unknownType(at: string, type: string | undefined, known: readonly string[], release: Release): FieldError {
  return !type && release.has('DeclarativeWording') ? required(at) : notSupported(at, type ?? '', known);
}
