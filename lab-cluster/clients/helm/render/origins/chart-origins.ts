// The origins of a chart's output and of its errors. A question runs its template a second time, with a tracer.
import { ExecError } from '../../../go-template/frame.ts';
import { ParseError } from '../../../go-template/parser.ts';
import type { Range } from '../../../go-template/syntax.ts';
import type { Site } from '../../../go-template/trace.ts';
import type { Origin, Place } from '../../../rendering/rendering.ts';
import { placeIn } from '../../chart/chart.ts';
import type { ValuePath } from '../../values/set-flags.ts';
import { keyOfPath } from '../../values/value-places.ts';
import type { ChartTemplate } from '../chart-templates.ts';
import type { Output } from '../engine.ts';
import { chainOf, TplError } from '../template-errors.ts';
import { chained, type Found, Locator } from './locate.ts';
import type { TracedRuns } from './traced-runs.ts';

export class ChartOrigins {
  readonly #placeOfValue: (path: ValuePath) => Place | undefined;
  readonly #runs: TracedRuns;

  constructor(placeOfValue: (path: ValuePath) => Place | undefined, runs: TracedRuns) {
    this.#placeOfValue = placeOfValue;
    this.#runs = runs;
  }

  ofOutput(template: ChartTemplate, first: Output, range: Range): Origin {
    const { result, tracer } = this.#runs.of(template.name, first);
    return this.#originOf(template, new Locator(tracer).find(result instanceof ExecError ? first : result, range));
  }

  ofError(template: ChartTemplate, given: ParseError | ExecError): Origin {
    if (given instanceof ParseError)
      return this.#originOf(template, { sites: [{ source: template, ...given.range }], paths: [] });
    // Tracing a template up to its limit would take long.
    if (given.isLimit) return this.#originOf(template, { sites: sitesOf(given), paths: [] });
    const { result, tracer } = this.#runs.of(template.name, given);
    const locator = new Locator(tracer);
    const chain = chainOf(result instanceof ExecError ? result : given).toReversed();
    const innermost = chain.find((link) => link instanceof ExecError || link instanceof TplError);
    // The dot of an `include` of an unknown name has no part in the error.
    const inputs =
      innermost instanceof ExecError && !innermost.message.includes('error calling include') ? innermost.inputs : [];
    const paths = inputs.flatMap((input) => locator.find(input).paths);
    const founds = chain.flatMap(sitesOf).map((site) => locator.ofSite(site));
    return this.#originOf(template, founds.reduce(chained, { sites: [], paths }));
  }

  /** A template in an archive cannot be edited, so the place is the nearest one outside, if there is one. */
  #originOf(template: ChartTemplate, { sites, paths }: Found): Origin {
    const all = distinct(sites, ({ source, start, end }) => `${source.name}:${start}:${end}`);
    const editable = all.filter(
      ({ source }) => 'file' in source && (source as ChartTemplate).file.offset !== undefined,
    );
    const [place = placeIn(template.file, 0, 0), ...through] = editable.map(({ source, start, end }) =>
      placeIn((source as ChartTemplate).file, start, end),
    );
    return {
      place,
      through,
      values: distinct(paths, keyOfPath).map((path) => ({ key: keyOfPath(path), place: this.#placeOfValue(path) })),
    };
  }
}

function sitesOf(link: Error): readonly Site[] {
  if (link instanceof ExecError) return [link.site, ...link.through];
  return link instanceof TplError && link.cause instanceof ParseError
    ? [{ source: link.source, ...link.cause.range }]
    : [];
}

function distinct<T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}
