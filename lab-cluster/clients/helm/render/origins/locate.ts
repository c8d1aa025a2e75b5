// Reads traces backwards: from some characters of a text to the actions that wrote them, and to the values that went
// into them.
import type { Range } from '../../../go-template/syntax.ts';
import type { Piece, Site, Trace, Traced, Tracer } from '../../../go-template/trace.ts';
import type { ValuePath } from '../../values/set-flags.ts';
import { type Segment, segmentsOf } from './segments.ts';
import { isContainer, partAt } from './value-tracer.ts';
import { pathOfRange, rangeOfPath } from './yaml-paths.ts';

export interface Found {
  /** What wrote the characters, and then the ways there. They are all in files. */
  readonly sites: readonly Site[];
  readonly paths: readonly ValuePath[];
}

const NOTHING: Found = { sites: [], paths: [] };
const WHOLE: Range = { start: 0, end: Number.POSITIVE_INFINITY };
/** A text that is built from itself again and again has very many ways back. */
const MAX_VISITS = 20_000;
const MAX_DEPTH = 300;

const segmentsByCall = new WeakMap<Trace, readonly Segment[]>();

/** Answers one question. */
export class Locator {
  readonly #tracer: Tracer;
  #visits = 0;
  #depth = 0;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  find({ value, trace }: Traced, range: Range = WHOLE): Found {
    if (trace === undefined || ++this.#visits > MAX_VISITS || this.#depth > MAX_DEPTH) return NOTHING;
    this.#depth++;
    const found = this.#inTrace(trace, value, range);
    this.#depth--;
    return found;
  }

  /** A site in the text of `tpl` leads to where that text came from. */
  ofSite(site: Site | undefined): Found {
    if (site === undefined) return NOTHING;
    return site.source.computed === undefined ? { sites: [site], paths: [] } : this.find(site.source.computed, site);
  }

  #inTrace(trace: Trace, value: Traced['value'], range: Range): Found {
    switch (trace.is) {
      case 'literal':
        return this.ofSite(trace.site);
      case 'output':
        return this.#inOutput(trace.pieces, typeof value === 'string' ? value : '', range);
      case 'data':
        if (trace.text === undefined) return { sites: [], paths: trace.path.length === 0 ? [] : [trace.path] };
        return this.find(
          trace.text,
          typeof trace.text.value === 'string' ? rangeOfPath(trace.text.value, trace.path) : undefined,
        );
      case 'call':
        return chained(this.#inCall(trace, value, range), this.ofSite(trace.site));
    }
  }

  #inOutput(pieces: readonly Piece[], text: string, range: Range): Found {
    const touched = overlapping(pieces, range, text);
    const founds = touched.map(({ site, printed, start, end }) => {
      const inner = { start: Math.max(range.start, start) - start, end: Math.min(range.end, end) - start };
      if (printed !== undefined) return chained(this.find(printed, inner), this.ofSite(site));
      return this.ofSite({ source: site.source, start: site.start + inner.start, end: site.start + inner.end });
    });
    const [first = NOTHING] = founds;
    if (founds.length <= 1) return first;
    const [from, to] = [first.sites.at(-1), founds.at(-1)?.sites.at(-1)];
    const sites =
      from === undefined ? [] : [to?.source === from.source && to.end > from.end ? { ...from, end: to.end } : from];
    return { sites, paths: founds.flatMap(({ paths }) => paths) };
  }

  #inCall(call: Trace & { readonly is: 'call' }, value: Traced['value'], range: Range): Found {
    const { name, inputs } = call;
    const [first] = inputs;
    if (first === undefined) return NOTHING;
    if (typeof value !== 'string') {
      const computed = inputs.filter(({ trace }) => trace?.is !== 'literal');
      return united(computed.map((input) => this.find(input)));
    }
    if (/^(must)?to\w*(Yaml|Json)/i.test(name)) return this.#inData(first, value, range);
    const segments = segmentsByCall.get(call) ?? segmentsOf(name, inputs, value);
    segmentsByCall.set(call, segments);
    // Neighbouring segments of one input, such as its lines, are asked for as one range.
    const ranges = new Map<Traced, Range>();
    for (const { start, end, input, from } of overlapping(segments, range, value)) {
      const own =
        from === undefined
          ? WHOLE
          : {
              start: from + Math.max(0, range.start - start),
              end: from + Math.max(Math.min(range.end, end) - start, start === end ? 1 : 0),
            };
      ranges.set(input, {
        start: Math.min(own.start, ranges.get(input)?.start ?? own.start),
        end: Math.max(own.end, ranges.get(input)?.end ?? 0),
      });
    }
    return united([...ranges].map(([input, own]) => this.find(input, own)));
  }

  #inData(data: Traced, text: string, range: Range): Found {
    const { path, valueStart } = pathOfRange(text, range);
    let part = data;
    for (const key of path)
      if (isContainer(part.value)) part = { value: partAt(part.value, key), trace: this.#tracer.partOf(part, key) };
    const isVerbatim =
      typeof part.value === 'string' && range.start >= valueStart && text.startsWith(part.value, valueStart);
    return this.find(part, isVerbatim ? { start: range.start - valueStart, end: range.end - valueStart } : WHOLE);
  }
}

/** `inner` is nearer to the characters than `outer`. */
export function chained(inner: Found, outer: Found): Found {
  return { sites: [...inner.sites, ...outer.sites], paths: [...inner.paths, ...outer.paths] };
}

/** Characters from several inputs have the function that joined them as their place. */
function united(founds: readonly Found[]): Found {
  return { sites: founds.length === 1 ? (founds[0]?.sites ?? []) : [], paths: founds.flatMap(({ paths }) => paths) };
}

/**
 * White space counts only if the range has nothing else. An empty part counts if the range touches it: its value may be
 * missing.
 */
function overlapping<T extends Range>(parts: readonly T[], { start, end }: Range, text: string): readonly T[] {
  const touched = parts.filter((part) =>
    part.start === part.end ? start <= part.start && part.start <= end : part.start < end && start < part.end,
  );
  const isFilled = (part: T): boolean => /\S/.test(text.slice(Math.max(start, part.start), Math.min(end, part.end)));
  if (touched.some(isFilled))
    return touched.filter(
      (part) => isFilled(part) || (part.start === part.end && start < part.start && part.start < end),
    );
  const empty = touched.filter((part) => part.start === part.end);
  if (touched.length > 0) return empty.length > 0 ? empty : touched;
  const nearest = parts.find((part) => part.end > start) ?? parts.at(-1);
  return nearest === undefined ? [] : [nearest];
}
