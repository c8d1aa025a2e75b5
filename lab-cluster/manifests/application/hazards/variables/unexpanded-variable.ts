// Kubernetes replaces `$(NAME)` only in some fields, and only with variables that it knows at that point. Otherwise the
// text stays.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import { nearestName } from '../../../../api/shared/names/nearest-name.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import type { PlacedContainer } from '../../workload.ts';
import { type CommandLine, commandLinesOf, effectOf, PROBES } from '../reading/command-lines.ts';
import { forContainers, type Hazard } from '../reading/pod-rule.ts';
import { referencesIn } from '../../../../api/core/pod/variables/expansion.ts';
import { expandProbeCommand } from '../../../../api/core/pod/variables/variables.ts';
import { isWorkingPgIsReady } from './pg-isready-probe.ts';

const NAME = 'variable-not-expanded';
/** Variables that Kubernetes or a cloud's webhook adds to containers. */
const ADDED = /_SERVICE_(?:HOST|PORT)|_PORT(?:_\d+_|$)|^(?:JOB_COMPLETION_INDEX$|AWS_|AZURE_)/;

const causes = defineWording({
  inHttpProbe: ({ name }: { name: string }) => ({
    because: `Kubernetes does not replace $(${name}) in an httpGet probe`,
    repair: safe('Write the value itself, or use an exec probe with a shell'),
  }),
  getsLiteral: ({ name }: { name: string }) => ({ state: `gets the text $(${name}) instead of a value` }),
  pathReplaced: ({ own }: { own: 'PATH' }) => ({
    state: `loses the ${own} of its image`,
    because: `Kubernetes does not know the ${own} of the image, so this value replaces it`,
    repair: safe('List all folders explicitly'),
  }),
  definedLater: ({ name, own }: { name: string; own: string }) => ({
    because: `${name} is defined after ${own}, and a value can use only the variables before it`,
    repair: safe(`Move ${name} above ${own}`),
  }),
  shellForm: ({ written, name, at, value }: { written: string; name: string; at: Path; value: string }) => ({
    state: `gets the text ${written} instead of a value`,
    because: `Kubernetes replaces only the form $(${name}), and leaves ${written} as it is`,
    repair: {
      ...safe(`Write $(${name})`),
      edits: [
        {
          op: 'set',
          path: at,
          value: value.replace(new RegExp(`(?<![$\\\\])\\$(?:\\{${name}\\}|${name}\\b)`, 'g'), () => `$(${name})`),
        },
      ],
    },
  }),
  notDefined: ({ name, near }: { name: string; near: string | undefined }) => ({
    because: `env does not define ${name}, and Kubernetes does not use the variables of the image${near === undefined ? '' : `; ${near} exists`}`,
    repair: safe(`Define ${name} in env${near === undefined ? '' : `, or write $(${near})`}`),
  }),
  inHandler: (evidence: {
    isProbe: boolean;
    isEmptied: boolean;
    name: string;
    line: CommandLine;
    isSimple: boolean;
    path: Path;
    script: string;
    text: string;
  }) => {
    const { isProbe, isEmptied, name, line, isSimple, path, script, text } = evidence;
    const edit =
      line.shell === undefined
        ? { path: path.slice(0, -1), value: ['sh', '-c', script] }
        : { path, value: rewritten(text) };
    const result = isEmptied ? 'becomes empty' : 'is not expanded';
    return {
      because: isProbe
        ? `$(${name}) ${result} in an exec probe, which gets only the variables that have a plain value in env`
        : `$(${name}) is not expanded in a hook`,
      repair: {
        ...safe(
          line.shell === undefined ? `Use sh -c, and write $${name}` : `Write $${name}, which the shell replaces`,
        ),
        ...((line.shell !== undefined || isSimple) &&
          name === name.toUpperCase() && { edits: [{ op: 'set', ...edit }] }),
      },
    };
  },
});

export const unexpandedVariable = defineRule<Finding>(
  forContainers(function* (placed) {
    yield* inVariables(placed);
    for (const line of commandLinesOf(placed))
      yield* line.use === 'start' ? inCommand(line, placed.container) : inHandler(line, placed.container);
    for (const probe of PROBES) {
      const { path = '', host = '', httpHeaders = [] } = placed.container[probe]?.httpGet ?? {};
      const [name] = referencesIn([path, host, ...httpHeaders.map(({ value }) => value)].join(' '));
      if (name === undefined) continue;
      yield { ...literal(name), path: [...placed.path, probe, 'httpGet'], ...causes.inHttpProbe({ name }) };
    }
  }),
);

function rewritten(word: string): string {
  return word.replace(/\$\(([A-Z_][A-Z\d_]*)\)/g, '$${$1}');
}

function literal(name: string): Pick<Hazard, 'name' | 'outcome' | 'state'> {
  return { name: NAME, outcome: 'may-fail', ...causes.getsLiteral({ name }) };
}

function* inVariables({ container, path }: PlacedContainer): Iterable<Hazard> {
  const { env = [], envFrom } = container;
  if (!env.some(({ value }) => value?.includes('$'))) return;
  const firstIndex = new Map(env.map(({ name }, index) => [name, index] as const).reverse());
  for (const [index, { name: own, value = '' }] of env.entries()) {
    const at = [...path, 'env', index, 'value'];
    if (
      own === 'PATH' &&
      firstIndex.get(own) === index &&
      envFrom === undefined &&
      value.split(':').some((part) => part.replace(/[$(){}]/g, '') === own && part.startsWith('$'))
    ) {
      yield { name: NAME, outcome: 'may-fail', path: at, ...causes.pathReplaced({ own }) };
      continue;
    }
    for (const name of new Set(referencesIn(value))) {
      const defined = firstIndex.get(name);
      if (defined === undefined) yield* undefinedVariable(name, at, container);
      else if (defined > index && envFrom === undefined) {
        yield { ...literal(name), path: at, ...causes.definedLater({ name, own }) };
      }
    }
    // Scripts and options are for a shell or a program that replaces variables itself.
    const [written, name = ''] = /\s|^-/.test(value)
      ? []
      : (/(?<![$\\])\$(?:\{([A-Z_][A-Z\d_]*)\}|([A-Z_][A-Z\d_]*)\b)/.exec(value) ?? []).filter(Boolean);
    if (written === undefined || (firstIndex.get(name) ?? index) === index) continue;
    yield { name: NAME, outcome: 'may-fail', path: at, ...causes.shellForm({ written, name, at, value }) };
  }
}

function* inCommand({ words }: CommandLine, container: Container): Iterable<Hazard> {
  for (const { text, path } of words)
    for (const name of new Set(referencesIn(text))) yield* undefinedVariable(name, path, container);
}

/** Names in lower case are commands for a shell: `$(date)`. */
function undefinedVariable(name: string, path: Hazard['path'], { env = [], envFrom }: Container): readonly Hazard[] {
  if (envFrom !== undefined || name !== name.toUpperCase() || ADDED.test(name) || env.some((one) => one.name === name))
    return [];
  const near = nearestName(
    name,
    env.map((one) => one.name).filter((other) => Math.abs(other.length - name.length) <= 2),
  );
  return [{ ...literal(name), path, ...causes.notDefined({ name, near }) }];
}

/** A probe gets only the variables with a plain `value`. A hook gets none. */
function* inHandler(line: CommandLine, container: Container): Iterable<Hazard> {
  const { env = [], envFrom } = container;
  const isProbe = line.use.endsWith('Probe');
  if (isProbe && isWorkingPgIsReady(line, container)) return;
  for (const { text, path } of line.words) {
    const name = referencesIn(text).find((one) => {
      const variable = env.findLast((other) => other.name === one);
      if (variable === undefined)
        return one === one.toUpperCase() && (envFrom !== undefined || line.shell === undefined);
      return !isProbe || variable.valueFrom !== undefined;
    });
    if (name === undefined) continue;
    const isEmptied = isProbe && expandProbeCommand([`$(${name})`], container)[0] === '';
    const isSimple = line.words.every((word) => /^[\w$()=:/.@,-]+$/.test(word.text));
    const script = line.words.map((word) => rewritten(word.text).replace(/^.*\$.*$/, '"$&"')).join(' ');
    yield {
      name: NAME,
      ...effectOf(line),
      outcome: 'may-fail',
      path,
      ...causes.inHandler({ isProbe, isEmptied, name, line, isSimple, path, script, text }),
    };
    return;
  }
}
