// Applies the inputs of `kubelab run`: manifests and overlays as kubectl does, and a chart as a release of Helm.
import { counted } from '../base/text/phrases.ts';
import type { Outcome } from '../clients/kubectl/apply.ts';
import { readObjects } from '../clients/kubectl/read-objects.ts';
import { isBuiltInGroup, storedResources } from '../clients/kubectl/resources.ts';
import { CHART_WARNINGS } from '../manifests/validation/warnings/switches.ts';
import { type ChartPart, Installer, isChart } from '../manifests/project/installer.ts';
import { overlayCommand } from '../manifests/sources/places.ts';
import type { SourceProblem } from '../manifests/sources/source-types.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { type Cluster, ClusterApi, type ImageCatalogue, type KubeObject, type SpanId } from '../index.ts';
import type { SourceArguments } from '../features/cluster-commands/chart-arguments.ts';
import { syntaxLines } from './check-file.ts';
import type { NamedSource } from './named-project.ts';
import type { ManifestInput, RunInput } from './run-inputs.ts';
import { problemLine, problemsOf } from './source-findings.ts';

export interface Applied {
  readonly ok: boolean;
  /** The objects as the server returned them. */
  readonly objects: readonly KubeObject[];
  /** The first span of each write. */
  readonly roots: readonly SpanId[];
  /** An object was rejected for a namespace, a custom kind or a SOPS key that another cluster may have. */
  readonly missesParts: boolean;
}

interface Result {
  readonly ok: boolean;
  readonly outcomes: readonly Outcome[];
  /** Those of helm. */
  readonly lines?: readonly string[];
}

interface Options {
  readonly output: Output;
  /** An input with more objects gets one line for all that were created. */
  readonly maxListed: number;
  readonly images: ImageCatalogue;
}

export class Applier {
  readonly #cluster: Cluster;
  readonly #api: ClusterApi;
  readonly #installer: Installer;
  readonly #args: SourceArguments;
  /** Of the input that is being applied. */
  #namespace: string | undefined;
  readonly #output: Output;
  readonly #maxListed: number;
  readonly #images: ImageCatalogue;

  constructor(cluster: Cluster, args: SourceArguments, { output, maxListed, images }: Options) {
    this.#cluster = cluster;
    this.#api = new ClusterApi(cluster);
    this.#installer = new Installer(this.#api, cluster);
    this.#args = args;
    this.#output = output;
    this.#maxListed = maxListed;
    this.#images = images;
  }

  async applyAll(inputs: readonly RunInput[]): Promise<Applied> {
    const results: Result[] = [];
    const missing = new Set([this.#args.namespace, ...inputs.map(({ namespace }) => namespace)]);
    for (const name of missing) {
      if (name === undefined || this.#cluster.objectAt(`namespaces/${name}`) !== undefined) continue;
      this.#output.out(`$ kubectl create namespace ${name}`);
      await this.#apply([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }], '--namespace');
    }
    const { length } = this.#api.inputs;
    for (const input of inputs) {
      this.#namespace = input.namespace;
      results.push(await ('rendered' in input ? this.#applySource(input) : this.#applyFile(input)));
    }
    const objects = results.flatMap(({ outcomes }) => outcomes.flatMap(({ after }) => after ?? []));
    const missesParts = results.some(({ outcomes, lines = outcomes.flatMap((each) => each.lines) }) =>
      lines.some(namesMissingPart),
    );
    return { missesParts, ok: results.every(({ ok }) => ok), objects, roots: this.#api.inputs.slice(length) };
  }

  get #namespaceFlag(): string {
    return this.#namespace === undefined ? '' : ` -n ${this.#namespace}`;
  }

  async #applyFile({ source, text, objects, errors }: ManifestInput): Promise<Result> {
    this.#output.out(`$ kubectl apply -f ${source}${this.#namespaceFlag}`);
    for (const line of errors) this.#output.err(line);
    const outcomes = objects.length === 0 && errors.length > 0 ? [] : await this.#apply(objects, source);
    const ok = errors.length === 0 && outcomes.every((outcome) => outcome.ok);
    if (!ok) for (const line of syntaxLines(source, text)) this.#output.err(line);
    return { ok, outcomes };
  }

  async #applySource(input: NamedSource): Promise<Result> {
    const { source } = input.rendered;
    const shown = input.shown(source.path);
    const result = await (isChart(input) ? this.#install(input, shown) : this.#applyOverlay(input, shown));
    for (const line of this.#placeLines(input, result)) this.#output.err(line);
    const gaps = (input.leftOut ?? []).filter(({ report }) => report === 'unchecked');
    for (const { text } of gaps) this.#output.err(`error: ${text}`);
    return { ...result, ok: result.ok && gaps.length === 0 };
  }

  async #applyOverlay({ rendered }: NamedSource, shown: string): Promise<Result> {
    this.#output.out(`$ ${overlayCommand('apply', shown, rendered.paths)}${this.#namespaceFlag}`);
    const outcomes = await this.#apply(readObjects(rendered.text(), shown).objects, shown);
    return { ok: outcomes.every(({ ok }) => ok), outcomes };
  }

  async #install(chart: NamedSource & ChartPart, shown: string): Promise<Result> {
    const { name, valueFiles, set = [] } = chart.rendered.request;
    // The text of `--set` may have a password.
    const flags = [
      ...valueFiles.map((file) => ` -f ${chart.shown(file)}`),
      set.length > 0 ? ' --set …' : '',
      this.#namespaceFlag,
    ];
    this.#output.out(`$ helm upgrade --install ${name} ${shown}${flags.join('')}`);
    const { ok, lines, outcomes } = await this.#installer.installChart(chart);
    for (const line of lines) (ok ? this.#output.out : this.#output.err)(line);
    return { ok, outcomes, lines };
  }

  async #apply(objects: readonly unknown[], source: string): Promise<readonly Outcome[]> {
    const output = this.#output;
    const outcomes = await this.#installer.apply(objects, { source, namespace: this.#namespace ?? 'default' });
    // An outcome with more lines has a warning.
    const isPlain = ({ change, lines }: Outcome): boolean =>
      outcomes.length > this.#maxListed && change === 'created' && lines.length === 1;
    if (outcomes.some(isPlain)) output.out(`${counted(outcomes.filter(isPlain).length, 'object')} created`);
    for (const outcome of outcomes)
      if (!isPlain(outcome)) for (const line of outcome.lines) (outcome.ok ? output.out : output.err)(line);
    return outcomes;
  }

  /** Where the user wrote what was refused, what will fail, and what is misspelt. */
  #placeLines(source: NamedSource, { ok, outcomes }: Result): readonly string[] {
    const isShown = ({ severity, outcome, code }: SourceProblem): boolean =>
      severity === 'error' ? !ok : outcome === 'fails' || (severity === 'warning' && CHART_WARNINGS.includes(code));
    // The cluster is new, so it has nothing that could repair a mistake.
    const cluster = { objects: [], namespace: 'default' };
    const found = problemsOf([source], { purpose: 'command', images: this.#images, cluster }).filter(({ problem }) =>
      isShown(problem),
    );
    const { kinds } = this.#cluster.parts.store.catalog;
    const refused = outcomes.flatMap(({ ref, status }) => {
      const kind =
        storedResources.find(({ plural }) => plural === ref?.plural)?.kind ??
        kinds.find(({ collection }) => collection === ref?.plural)?.kind;
      return ref === undefined || status === undefined || kind === undefined
        ? []
        : source.rendered.refused({ ...ref, kind }, status);
    });
    // An object that cannot be decoded is refused as a whole, and the checks have found its field.
    const hasErrors = found.some(({ problem }) => problem.severity === 'error');
    const others = refused.filter(
      ({ path, start, code }) =>
        !(hasErrors && code === '') && !found.some(({ problem }) => problem.path === path && problem.start === start),
    );
    return [...found, ...others.map((problem) => ({ source, problem }))].map(problemLine);
  }
}

function namesMissingPart(line: string): boolean {
  const [, group] = /no matches for kind "\w+" in version "([^/".]+\.[^/"]+)\//.exec(line) ?? [];
  return group === undefined ? /namespaces "[^"]*" not found|unknown field "sops"/.test(line) : !isBuiltInGroup(group);
}
