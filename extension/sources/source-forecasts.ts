// Compares a chart or an overlay with the cluster, as its files are now, and marks the lines that cause a difference.
import type { vscode } from '../vscode.ts';
import { fromByteArray } from '../../lab-cluster/base/text/byte-text.ts';
import { host } from '#host';
import type { ApplyForecast } from '../../lab-cluster/index.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { ForecastCache } from '../editor/lenses/forecast-cache.ts';
import { LineMarks, type LineRange } from '../editor/lenses/line-marks.ts';
import type { OpenSources } from './open-sources.ts';
import { PacedCalls } from './paced-calls.ts';
import { hasMadeUpValues, keyOf, type Plan, releaseOf } from './plan.ts';
import type { Question, Target } from './source-protocol.ts';
import { pathOf, requestOfTarget, unsavedTexts } from './uris.ts';

/** One value may change a label in every object. */
const MAX_MARKED_FIELDS = 200;

/** `preparation` has the made-up values, without which the chart does not render. */
type SourceForecast = ApplyForecast & Pick<Target, 'preparation'>;

export class SourceForecasts implements vscode.Disposable {
  readonly #app: App;
  readonly #open: OpenSources;
  readonly #cache: ForecastCache<SourceForecast>;
  readonly #marks = new LineMarks();
  readonly #renderings = new PacedCalls();

  constructor(app: App, open: OpenSources, onStale: () => void) {
    [this.#app, this.#open, this.#cache] = [app, open, new ForecastCache(app, onStale)];
  }

  /** Undefined without a plan, for a chart that is not installed, and while the workers have no answer. */
  async of(document: vscode.TextDocument, plan: Plan | undefined): Promise<ApplyForecast | undefined> {
    if (plan === undefined || (plan.target.source.type === 'chart' && plan.installed === undefined)) {
      this.#marks.set(document, []);
      return undefined;
    }
    const { version } = document;
    const question = { target: plan.target, unsaved: unsavedTexts() };
    const forecast = await this.#forecastOf(document, plan, question).catch(() => undefined);
    const lines = await this.#linesOf(pathOf(document.uri), question, forecast).catch(() => []);
    if (document.version !== version) return undefined;
    this.#marks.set(document, lines);
    return forecast;
  }

  dispose(): void {
    this.#cache.dispose();
    this.#marks.dispose();
    this.#renderings.dispose();
  }

  async #forecastOf(
    document: vscode.TextDocument,
    plan: Plan,
    question: Question,
  ): Promise<SourceForecast | undefined> {
    const { lab, reader } = this.#app;
    const { source, namespace } = plan.target;
    if (source.type === 'overlay') {
      const text = await reader.call('renderSource', question);
      if (typeof text !== 'string') return { objects: [], failure: text.message };
      const [forecast] = await this.#cache.of(document, [text], (texts) =>
        lab.call('forecastTexts', { texts, namespace }),
      );
      return this.#app.leftovers.withHistory(String(host.uriOf(source.path)), forecast);
    }
    // A chart may read the cluster, so helm renders it there, and any change of its files counts.
    const files = await reader.call('chartFiles', question);
    const { preparation } = this.#open.checkOf(plan) ?? (await reader.call('checkSource', question));
    const request = {
      ...releaseOf(plan.target),
      chart: source.path,
      valueFiles: source.valueFiles,
      files,
      ...(preparation && { preparation }),
    };
    const contents = Object.entries(files).map(
      ([path, content]) => path + (typeof content === 'string' ? content : fromByteArray(content)),
    );
    const key = [
      keyOf(plan.target),
      plan.installed?.revision,
      plan.installed?.status,
      JSON.stringify(preparation),
      ...contents,
    ].join('\0');
    const render = async () => {
      const madeUp = await this.#madeUpFor(plan, question);
      const forecast = await lab.call('forecastRelease', { ...request, ...madeUp });
      return [{ ...forecast, ...(madeUp?.preparation && { preparation: madeUp.preparation }) }];
    };
    const ask = async () => (await this.#renderings.run(document, render)) ?? [];
    return (await this.#cache.of(document, [key], ask))[0];
  }

  /** Apply makes up again the values that the files still lack. */
  async #madeUpFor(
    plan: Plan,
    { target, unsaved }: Question,
  ): Promise<Pick<LabMethods['forecastRelease']['params'], 'preparation' | 'needs'> | undefined> {
    if (!hasMadeUpValues(plan)) return undefined;
    const { steps, needs } = await this.#app.projects.call('projectPlan', {
      request: requestOfTarget(target),
      images: [],
      unsaved,
    });
    const preparation = steps.find((step) => step.type === 'chart')?.request.preparation;
    return preparation && { preparation, needs };
  }

  async #linesOf(
    path: string,
    question: Question,
    forecast: SourceForecast | undefined,
  ): Promise<readonly LineRange[]> {
    const all =
      forecast?.objects.flatMap(({ names, fields }) => fields.map((field) => ({ object: names, paths: [field] }))) ??
      [];
    if (all.length === 0) return [];
    const target = { ...question.target, ...(forecast?.preparation && { preparation: forecast.preparation }) };
    const spots = await this.#app.reader.call('fieldsInSource', {
      ...question,
      target,
      fields: all.slice(0, MAX_MARKED_FIELDS),
    });
    return spots.flatMap((spot) => (spot?.path === path ? [[spot.start[0], spot.end[0]] as const] : []));
  }
}
