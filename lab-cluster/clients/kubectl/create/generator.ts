// Defines a subcommand of `kubectl create`, which builds one object from its flags.
import type { Task } from '../../../base/sim/sim.ts';
import { type Command, defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import type { CommandLine, Flags } from '../cli/flags.ts';
import { invariant } from '../../../base/sim/invariant.ts';
import { apiVersionOf, resourceByPlural } from '../resources.ts';
import { isMap, type JsonMap } from '../values.ts';
import { withPrefix } from '../write/targets.ts';
import { typed } from '../write/typed-object.ts';
import { createWriter, saveConfigFlag, validateFlag, writeFlags, type Writer } from '../write/writer.ts';

export interface GeneratorInput<F extends Flags> extends CommandLine<F> {
  readonly name: string;
  /** The words after the name. */
  readonly command: readonly string[];
}

interface GeneratorDefinition<F extends Flags> extends Omit<Command<F>, 'run'> {
  readonly plural: string;
  readonly required?: readonly (keyof F & string)[];
  /** The text before an error of the server. Empty: the error is printed as the server's. */
  readonly errorPrefix?: string;
  /** Returns the fields of the object. Empty ones are left out, and `metadata` is added to the name. */
  build(input: GeneratorInput<F>, ctx: Context): JsonMap | Task<JsonMap>;
}

export function defineGenerator<const F extends Flags = Record<never, never>>(
  definition: GeneratorDefinition<F>,
): Command {
  const { plural, required = [], errorPrefix = `failed to create ${definition.name}: ` } = definition;
  return defineCommand<Flags>({
    usage: 'NAME',
    ...definition,
    flags: { ...writeFlags, ...validateFlag, ...saveConfigFlag, ...definition.flags },
    *run(ctx, line) {
      requireFlags(line, required);
      const name = onlyName(ctx, line);
      const writer = yield* createWriter(ctx, line, 'kubectl-create');
      const built = definition.build({ ...(line as CommandLine<F>), name, command: line.args.slice(1) }, ctx);
      const fields = Symbol.iterator in built ? yield* built : built;
      const metadata = { name, ...(isMap(fields['metadata']) && fields['metadata']) };
      const created = yield* withPrefix(errorPrefix, createObject(writer, plural, { ...fields, metadata }));
      yield* writer.reportTyped(created, 'created');
    },
  });
}

export function requireFlags({ given }: Pick<CommandLine, 'given'>, names: readonly string[]): void {
  const missing = names.filter((name) => !given.has(name));
  if (missing.length > 0) fail(`required flag(s) ${missing.map((name) => `"${name}"`).join(', ')} not set`);
}

export function onlyName(ctx: Context, { args, dashAt }: Pick<CommandLine, 'args' | 'dashAt'>): string {
  const count = dashAt ?? args.length;
  if (count !== 1) throw ctx.usageError(`exactly one NAME is required, got ${count}`);
  return args[0] || fail('name must be specified');
}

/**
 * Creates an object of a built-in resource. The object names its namespace only if the user did. `change` edits it
 * last.
 */
export function createObject(
  writer: Writer,
  plural: string,
  fields: JsonMap,
  { namespace = writer.ctx.namespace, change = (object) => object }: CreateOptions = {},
): Task<object> {
  const resource = resourceByPlural(plural);
  invariant(resource !== undefined, () => `${plural} is no built-in resource`);
  const own = resource.namespaced && writer.ctx.isNamespaceGiven ? { namespace } : {};
  const metadata = { ...(isMap(fields['metadata']) && fields['metadata']), ...own };
  const object = typed(change(typed({ apiVersion: apiVersionOf(resource), kind: resource.kind, ...fields, metadata })));
  return writer.create(
    { resource, namespace },
    writer.annotated(object, (saved) => JSON.stringify(typed(saved))),
  );
}

interface CreateOptions {
  readonly namespace?: string;
  readonly change?: (object: JsonMap) => JsonMap;
}
