// Applies a JSON patch (RFC 6902) to kustomize's nodes. The added values keep their spots in the patch.
import { applyOperation, type PatchTarget } from '../../../../base/text/patch-operations.ts';
import { isEqual } from '../../values.ts';
import type { Context } from '../context.ts';
import { during, fail } from '../failure.ts';
import { copyOf, type Mapping, type Node, nodeAt, scalar, sizeOf, textAt, valueOf } from '../tree/nodes.ts';

const OPERATIONS: ReadonlySet<unknown> = new Set(['add', 'remove', 'replace', 'move', 'copy', 'test']);

export function applyOperations(ctx: Context, object: Mapping, operations: readonly Node[]): void {
  for (const operation of operations)
    during((nodeAt(operation, 'path') ?? operation).spot, () => apply(ctx, object, operation));
}

function apply(ctx: Context, object: Mapping, operation: Node): void {
  const countedCopy = (node: Node): Node => {
    ctx.countCopy(sizeOf(node));
    return copyOf(node);
  };
  const target: PatchTarget<Node> = {
    root: object,
    absent: scalar('null', operation.spot, 'null'),
    partsOf: (node) => (node.form === 'map' ? node.fields : node.form === 'list' ? node.items : undefined),
    isEqual: (node, expected) => isEqual(valueOf(node), valueOf(expected)),
    copy: (node) => ({ node: countedCopy(node) }),
  };
  const [op, path, from] = ['op', 'path', 'from'].map((key) => nodeAt(operation, key) && textAt(operation, key));
  const value = countedCopy(nodeAt(operation, 'value') ?? target.absent);
  const problem = applyOperation(target, { op, path, from, value });
  if (problem !== undefined) fail(problem, OPERATIONS.has(op) ? undefined : nodeAt(operation, 'op')?.spot);
  if (target.root.form !== 'map') fail('a patch cannot replace an object with a list');
  object.fields = target.root.fields;
}
