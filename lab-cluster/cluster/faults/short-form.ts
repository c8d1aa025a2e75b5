// Finds the fault that a short form, such as `kubelab machine`, has begun. The short form then prints its forecast.
import type { FaultBoard } from './board.ts';
import { type FaultRow, rowOf } from './requests.ts';

export function withFault<Result extends object>(
  board: FaultBoard,
  change: () => Result,
): Result & { readonly fault?: FaultRow } {
  const before = board.records.at(-1);
  const result = change();
  const newest = board.records.at(-1);
  return { ...result, ...(newest !== undefined && newest !== before && { fault: rowOf(board, newest) }) };
}
