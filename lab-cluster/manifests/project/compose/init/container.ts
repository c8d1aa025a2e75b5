// Writes the variables, the command and the readiness probe of a container. They can all refer to private values.
import { parseDurationMs } from '../../../../base/text/duration.ts';
import { shellLine } from '../../../../base/text/shell-word.ts';
import { type Entry, entryAt, textAt, textsAt } from '../entries.ts';
import { healthCommand, healthRequest, isPassword, splitCommand } from '../service-settings.ts';
import { ComposeError, MARKERS, type PrivateValue } from '../variables.ts';
import type { Addresses } from './addresses.ts';
import { commented } from './commented-yaml.ts';
import { type Conversion, type PlannedService, manifest, otherKeys, SECRETS_FILE, validKey } from './conversion.ts';

const MAX_PROBE_PERIOD = 30;
export const ALREADY_PUBLIC =
  'Anyone who can read this file can read these values. Change them before you use them in a real cluster.';

/** Undefined if the setting is absent, or has a placeholder. */
export function secondsAt(entry: Entry | undefined, key: string): number | undefined {
  const [found, text = ''] = [entryAt(entry, key), textAt(entry, key)];
  if (found === undefined || text.includes('${')) return undefined;
  const ms = parseDurationMs(text);
  if (typeof ms === 'string' || ms < 0)
    throw new ComposeError(found.place, `${key} must be a duration, such as 30s or 1m30s`);
  return Math.ceil(ms / 1000);
}

export class ContainerWriter {
  readonly #conversion: Conversion;
  readonly #addresses: Addresses;
  readonly #plan: PlannedService;
  /** The container's variables that come from private Secrets. They stand first, because others refer to them. */
  readonly #fromSecrets = new Map<string, PrivateValue>();
  readonly #passwords = new Map<string, string>();

  constructor(conversion: Conversion, addresses: Addresses, plan: PlannedService) {
    this.#conversion = conversion;
    this.#addresses = addresses;
    this.#plan = plan;
  }

  write(): Readonly<
    Record<'command' | 'args' | 'readinessProbe' | 'secret', unknown> & Record<'envFrom' | 'env', readonly unknown[]>
  > {
    const { name, service } = this.#plan;
    const own = [...service.variables].filter(([, { envFile }]) => envFile?.state !== 'private');
    for (const [variable, { text }] of own) {
      const hidden = this.#conversion.compose.privateValues.of(text);
      if (hidden !== undefined) this.#fromSecrets.set(variable, hidden);
    }
    const plain = own.flatMap(([variable, { text }]) =>
      this.#fromSecrets.has(variable) ? [] : [this.#variable(variable, text)],
    );
    const [commands, readinessProbe, envFrom] = [this.#commands(), this.#probe(), this.#envFrom()];
    const hidden = [...this.#fromSecrets].map(([variable, value]) =>
      fromSecret(variable, this.#conversion.secretOfEnvFile(value.file, [value]), validKey(value.name)),
    );
    const stringData = Object.fromEntries(this.#passwords);
    const secret =
      this.#passwords.size === 0
        ? undefined
        : commented(
            manifest('v1', 'Secret', this.#secretName(), { stringData }),
            `The passwords of ${name}, from the Compose file. ${ALREADY_PUBLIC}`,
          );
    return { ...commands, envFrom, env: [...hidden, ...plain], readinessProbe, secret };
  }

  #secretName(): string {
    return this.#conversion.nameFor('Secret', `passwords of ${this.#plan.name}`, this.#plan.name);
  }

  #variable(name: string, written: string): unknown {
    if (!/^[!-#%-<>-~]+$/.test(name))
      return commented(undefined, `Kubernetes doesn't accept "${name}" as the name of a variable.`);
    const text = this.#addresses.renamed(written, name);
    if (text === '' && isPassword(name, 'a value'))
      return commented({ name, value: '' }, 'Git would commit a value that you type here, so use a Secret instead.');
    if (!isPassword(name, text) || text.search(MARKERS) >= 0) return { name, value: this.#expandable(text) };
    this.#passwords.set(validKey(name), text);
    return fromSecret(name, this.#secretName(), validKey(name));
  }

  /** Returns the name of a variable of the container that has this value, and adds one if necessary. */
  #variableWith(value: PrivateValue): string {
    const known = [...this.#fromSecrets].find(
      ([key, { name, file }]) => /^\w+$/.test(key) && name === value.name && file === value.file,
    );
    if (known !== undefined) return known[0];
    const isTaken = (name: string): boolean => {
      const text = this.#plan.service.variables.get(name)?.text;
      const other = this.#conversion.compose.privateValues.of(text ?? '');
      return this.#fromSecrets.has(name) || (text !== undefined && other?.file !== value.file);
    };
    let { name } = value;
    while (isTaken(name)) name += '_VALUE';
    this.#fromSecrets.set(name, value);
    return name;
  }

  /** The kubelet replaces `$(NAME)` and `$$`, so the text's own dollar signs need an escape there. */
  #expandable(text: string): string {
    const escaped = text.replace(/\$(?=[$(\u{100000}-\u{10FFFD}])/gu, '$$$$');
    return this.#conversion.compose.privateValues.replace(escaped, (value) => `$(${this.#variableWith(value)})`);
  }

  #envFrom(): readonly unknown[] {
    const { privateValues } = this.#conversion.compose;
    return this.#plan.service.envFiles.map(({ path, state, isRequired, values }) => {
      const file = this.#conversion.shown(path);
      if (state === 'public') return commented(undefined, `env_file: the variables of ${file} are listed under env.`);
      if (state === 'missing' && !isRequired)
        return commented(undefined, `env_file: the optional ${file} doesn't exist.`);
      const name = this.#conversion.secretOfEnvFile(
        path,
        [...values.values()].flatMap((text) => privateValues.in(text)),
      );
      const reason =
        state === 'missing'
          ? `kubelab couldn't find ${file}. Put its variables`
          : `the variables of ${file} stay out of Git. They go`;
      return commented({ secretRef: { name } }, `env_file: ${reason} into ${SECRETS_FILE}.`);
    });
  }

  /** Compose's entrypoint is Kubernetes' command, and Compose's command is Kubernetes' args. */
  #commands(): Readonly<Record<'command' | 'args', unknown>> {
    const { privateValues } = this.#conversion.compose;
    const [entrypoint, command] = ['entrypoint', 'command'].map((key) => {
      const entry = entryAt(this.#plan.service.entry, key);
      if (entry === undefined) return undefined;
      const line = textAt(entry);
      const { words, rest } = line === undefined ? { words: textsAt(entry), rest: '' } : splitCommand(line);
      if (/^["']/.test(rest) || entry.value instanceof Map)
        throw new ComposeError(entry.place, `${key} must be a list, or a string that closes its quotes`);
      const hasMoreWords =
        line !== undefined && splitCommand(privateValues.revealed(line)).words.length !== words.length;
      const list = commented(
        words.map((word, at) =>
          this.#expandable(
            this.#addresses.renamed(word, /^(?:-h|--[\w.-]*host)$/.test(words[at - 1] ?? '') ? 'HOST' : ''),
          ),
        ),
        rest !== '' &&
          `${key}: Compose runs no shell here, so it ignores "${privateValues.publicText(rest)}". To run that too, use sh -c.`,
        words.some((word) => /^--[\w-]+ /.test(word)) && 'kubelab-ignore: flag-and-value-in-one-item',
        hasMoreWords &&
          `${key}: Compose splits a variable into words, but Kubernetes always passes it as one argument.`,
        words.length === 0 &&
          `${key}: Kubernetes can't clear the image's own ${key}. Name the program under command instead.`,
      );
      return { list, isEmpty: words.length === 0 };
    });
    if (entrypoint?.isEmpty && command?.isEmpty === false) return { command: command.list, args: undefined };
    return { command: entrypoint?.list, args: command?.list };
  }

  #probe(): unknown {
    const { service, settings, isJob } = this.#plan;
    const [check, command] = [entryAt(settings, 'healthcheck'), healthCommand(service.entry)];
    if (check === undefined) return undefined;
    if (isJob)
      return commented(
        undefined,
        'healthcheck: a Job needs no probe, because its exit code tells whether it has worked.',
      );
    if (command === undefined)
      return commented(undefined, "healthcheck: it has no test, and Kubernetes doesn't run an image's HEALTHCHECK.");
    const request = healthRequest(service);
    const [interval, retries] = [secondsAt(check, 'interval'), Number(textAt(check, 'retries'))];
    const probe = {
      ...(request?.isPlain
        ? { httpGet: { path: request.path, port: request.port } }
        : { exec: { command: this.#probeWords(command) } }),
      periodSeconds: commented(
        interval ? Math.min(interval, MAX_PROBE_PERIOD) : undefined,
        (interval ?? 0) > MAX_PROBE_PERIOD &&
          'This is shorter than the interval in Compose, because a new pod gets no requests until its probe passes.',
      ),
      // Compose waits for 30 seconds by default, and Kubernetes only for one.
      timeoutSeconds: secondsAt(check, 'timeout') || 30,
      failureThreshold: retries > 0 && retries !== 3 ? Math.floor(retries) : undefined,
    };
    return commented(
      probe,
      entryAt(check, 'start_period') &&
        "start_period isn't needed, because a readiness probe never restarts a slow container.",
      otherKeys(check, 'healthcheck', ['test', 'interval', 'timeout', 'retries', 'start_period', 'disable']),
    );
  }

  /** The kubelet doesn't put a Secret's value into a probe's command, so a shell must read the variable. */
  #probeWords(command: string | readonly string[]): readonly string[] {
    const { privateValues } = this.#conversion.compose;
    const renamed = (text: string, before = ''): string =>
      this.#addresses.renamedInProbe(`${before} ${text}`, this.#plan).slice(before.length + 1);
    const words =
      typeof command === 'string'
        ? [renamed(command)]
        : command.map((word, at) => renamed(word, /^--?h(?:ost)?$/.exec(command[at - 1] ?? '')?.[0]));
    if (typeof command !== 'string' && privateValues.in(words.join()).length === 0)
      return words.map((word) => this.#expandable(word));
    const script = (typeof command === 'string' ? words.join() : shellLine(words)).replace(
      /'[^']*'|"(?:\\.|[^"\\])*"|(?:\\.|[^'"\\])+/gs,
      (part) =>
        privateValues
          .replace(part, (value) => {
            const reference = `\${${this.#variableWith(value)}}`;
            if (part.startsWith('"')) return reference;
            return part.startsWith("'") ? `'"${reference}"'` : `"${reference}"`;
          })
          .replace(/^''(?=")|(?<=")''$/g, ''),
    );
    return ['sh', '-c', this.#expandable(script)];
  }
}

function fromSecret(variable: string, name: string, key: string): object {
  return { name: variable, valueFrom: { secretKeyRef: { name, key } } };
}
