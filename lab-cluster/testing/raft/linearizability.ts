// Decides whether a history of key-value operations is linearizable: each operation must seem to happen at one instant
// between its request and its reply. It searches for such an order, key by key, and never visits a state twice (Wing
// and Gong, with Lowe's cache).

/** `null` is an absent key. So a delete is a `put` of `null`, and a create is a `swap` that expects `null`. */
export type Value = string | null;

export type Request =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: Value }
  | { readonly type: 'swap'; readonly key: string; readonly expected: Value; readonly value: Value };

export interface Reply {
  /** The value before the operation, if the reply states it. */
  readonly found?: Value;
  readonly swapped?: boolean;
}

/** Without a reply the outcome is unknown: the operation may happen at any time after its start, or never. */
export interface Operation {
  readonly request: Request;
  readonly start: number;
  readonly end?: number;
  readonly reply?: Reply;
}

type Answered = Required<Operation>;

interface State {
  /**
   * Answered operations before this position are ordered, except those in `open`. Each of `open` may be the next one.
   */
  readonly next: number;
  readonly open: readonly number[];
  /** The unanswered writes that have happened. */
  readonly used: readonly number[];
  readonly value: Value;
  /** The values that the unanswered writes since the last answered operation have replaced. */
  readonly replaced: readonly Value[];
}

/**
 * Returns undefined for a linearizable history, or else a description of the violation. All keys are absent at first.
 */
export function findViolation(history: readonly Operation[]): string | undefined {
  const byKey = new Map<string, Operation[]>();
  for (const operation of history.toSorted((a, b) => a.start - b.start)) {
    const { key } = operation.request;
    if (byKey.get(key)?.push(operation) === undefined) byKey.set(key, [operation]);
  }
  for (const [key, operations] of byKey) {
    const answered = operations.filter((operation): operation is Answered => operation.reply !== undefined);
    const unanswered = operations.filter(({ reply, request }) => reply === undefined && request.type !== 'get');
    const stuck = search(answered, unanswered);
    if (stuck === undefined) continue;
    const choices = stuck.open.map((at) => describe(answered[at] as Answered)).join('; ');
    return `key ${key}: the longest valid order leaves the value ${stuck.value}, and cannot continue with: ${choices}`;
  }
  return undefined;
}

/** Returns undefined if an order exists, or else the state that got furthest. */
function search(answered: readonly Answered[], unanswered: readonly Operation[]): State | undefined {
  const first = admit(answered, { next: 0, open: [], used: [], value: null, replaced: [] });
  const ordered = (state: State): number => state.next - state.open.length;
  const seen = new Set<string>();
  const stack = [first];
  let furthest = first;
  for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
    if (state.open.length === 0) return undefined;
    if (ordered(state) > ordered(furthest)) furthest = state;
    const following = successors(state, answered, unanswered);
    if (following.length > 1 && state.replaced.length === 0) {
      const name = `${state.next} ${state.open.join()} ${state.used.join()} ${JSON.stringify(state.value)}`;
      if (seen.has(name)) continue;
      seen.add(name);
    }
    stack.push(...following.reverse());
  }
  return furthest;
}

/**
 * An unanswered write can always happen later. So it is tried only directly before an operation that needs its value.
 * Without this rule, each one would double the search.
 */
function successors(state: State, answered: readonly Answered[], unanswered: readonly Operation[]): State[] {
  const { next, open, used, value, replaced } = state;
  const following: State[] = [];
  const blocked: Answered[] = [];
  for (const at of open) {
    const operation = answered[at] as Answered;
    if (replaced.some((earlier) => fits(operation, earlier))) continue;
    if (!fits(operation, value)) {
      blocked.push(operation);
      continue;
    }
    const { request, reply } = operation;
    const after = admit(answered, {
      next,
      open: open.filter((other) => other !== at),
      used,
      value: resultOf(request, value),
      replaced: [],
    });
    // An operation that only reads takes no choice away, so no other order needs a try.
    if (replaced.length === 0 && (request.type === 'get' || reply.swapped === false)) return [after];
    following.push(after);
  }
  if (blocked.length === 0) return following;
  const deadline = firstEnd(answered, open);
  const expected = new Set(unanswered.map(({ request }) => (request.type === 'swap' ? request.expected : undefined)));
  const tried: Request[] = [];
  for (const [at, { request, start }] of unanswered.entries()) {
    if (start > deadline) break;
    const result = resultOf(request, value);
    if (
      result === value ||
      used.includes(at) ||
      replaced.includes(result) ||
      (request.type === 'put' && replaced.length > 0)
    )
      continue;
    if (!expected.has(result) && !blocked.some((operation) => fits(operation, result))) continue;
    if (tried.some((other) => other.type === request.type && resultOf(other, value) === result)) continue;
    tried.push(request);
    following.push({
      next,
      open,
      used: [...used, at].sort((a, b) => a - b),
      value: result,
      replaced: [...replaced, value],
    });
  }
  return following;
}

/** Opens each operation that started before the first open one ended. */
function admit(answered: readonly Answered[], state: State): State {
  const open = [...state.open];
  let { next } = state;
  while (next < answered.length && (answered[next] as Answered).start <= firstEnd(answered, open)) open.push(next++);
  return { next, open, used: state.used, value: state.value, replaced: state.replaced };
}

function firstEnd(answered: readonly Answered[], open: readonly number[]): number {
  let end = Infinity;
  for (const at of open) end = Math.min(end, (answered[at] as Answered).end);
  return end;
}

function fits({ request, reply }: Answered, value: Value): boolean {
  if (reply.found !== undefined && reply.found !== value) return false;
  return request.type !== 'swap' || reply.swapped === (value === request.expected);
}

/** The value of the key after the request. */
export function resultOf(request: Request, value: Value): Value {
  return request.type === 'put' || (request.type === 'swap' && request.expected === value) ? request.value : value;
}

function describe({ request, reply, start, end }: Answered): string {
  return `${JSON.stringify(request)} → ${JSON.stringify(reply)} from ${start} to ${end}`;
}
