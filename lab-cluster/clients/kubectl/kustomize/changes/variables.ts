// The deprecated `vars`: each reads a field of one object, and `$(NAME)` takes its value in certain fields at the end
// of the build.
import type { Context } from '../context.ts';
import { fail } from '../failure.ts';
import { spotOf } from '../reading/decode.ts';
import type { FieldSpec, Variable } from '../reading/kustomization-types.ts';
import { allIdsOf, type Id, keyOf, type Resource, type Resources, typeOf, typeText } from '../resources.ts';
import { isNull, itemsAt, type Node, nodeAt, type Scalar } from '../tree/nodes.ts';
import { stepsOfPath } from './field-paths.ts';
import { visitFields } from './field-specs.ts';

function idOfSource({ objref = {} }: Variable): Id {
  const { apiVersion, group = '', version = '', kind = '', name = '', namespace = '' } = objref;
  const written = apiVersion ? typeOf(apiVersion, kind) : { group, version, kind };
  return { ...written, group: written.group || group, name, namespace };
}

function described(variable: Variable): string {
  const id = idOfSource(variable);
  return `{${variable.name} ${typeText(id)} {${variable.fieldref?.fieldPath || 'metadata.name'}}}`;
}

/** Marks the object now, because later overlays may give others the same name. */
export function bindVariable(resources: Resources, variable: Variable): void {
  const wanted = idOfSource(variable);
  const isWanted = (id: Id): boolean => keyOf(wanted.namespace ? id : { ...id, namespace: '' }) === keyOf(wanted);
  const found = resources.named(wanted.name).filter((one) => allIdsOf(one).some(isWanted));
  if (found.length > 1)
    fail(`found ${found.length} resId matches for var ${described(variable)} (unable to disambiguate)`);
  found[0]?.variables.push(variable.name ?? '');
}

export function addVariable(known: Map<string, Variable>, variable: Variable): void {
  const { name = '' } = variable;
  if (known.has(name)) fail(`var '${name}' already encountered`, spotOf(variable));
  known.set(name, variable);
}

export function resolveVariables(
  ctx: Context,
  all: readonly Resource[],
  known: ReadonlyMap<string, Variable>,
  specs: readonly FieldSpec[],
): void {
  if (known.size === 0) return;
  const owners = new Map(all.flatMap((resource) => resource.variables.map((name) => [name, resource] as const)));
  const values = new Map([...known].map(([name, variable]) => [name, { ...fieldOf(owners.get(name), variable) }]));
  const unused = new Set(known.keys());
  const expand = (field: Scalar): void => {
    const whole = field.text;
    field.text = whole.replaceAll(/\$(?:\$|\(([^()]*)\))/g, (written, name?: string) => {
      const value = values.get(name ?? '');
      if (name === undefined || value?.form !== 'scalar') return name === undefined ? '$' : written;
      unused.delete(name);
      ctx.countCopy(value.text.length);
      if (written === whole) field.type = value.type;
      field.spot = { ...field.spot, copied: { key: name, spot: value.spot } };
      return value.text;
    });
  };
  const visit = (field: Node): void => {
    for (const one of field.form === 'map' ? field.fields.values() : field.form === 'list' ? field.items : [field]) {
      if (one.form === 'scalar' && one.type === 'str') expand(one);
      else if (field.form === 'list') fail('invalid value type expect a string', one.spot);
    }
  };
  for (const resource of all) visitFields(resource, specs, visit);
  if (unused.size > 0) ctx.warnings.push(`well-defined vars that were never replaced: ${[...unused].join(',')}`);
}

function fieldOf(owner: Resource | undefined, variable: Variable): Node {
  if (owner === undefined)
    fail(`var '${described(variable)}' cannot be mapped to a field in the set of known resources`, spotOf(variable));
  let node: Node | undefined = owner.node;
  for (const step of stepsOfPath((variable.fieldref?.fieldPath || 'metadata.name').replaceAll(/\[(\d+)\]/g, '.$1')))
    node = /^\d+$/.test(step) ? itemsAt(node)[Number(step)] : nodeAt(node, step);
  if (node === undefined || isNull(node))
    fail(
      `field specified in var '${described(variable)}' not found in corresponding resource`,
      spotOf(variable, 'fieldref'),
    );
  return node;
}
