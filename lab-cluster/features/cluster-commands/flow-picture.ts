// The flag --picture of `kubelab packet` and `kubelab flow`.
import type { ChosenFlow } from '../../cluster/observe/choose-flow.ts';
import { architectureFile } from '../../explain/view-model/architecture/architecture-file.ts';
import { drawnRows } from '../../explain/view-model/architecture/drawn-rows.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import { requestFile } from '../../pictures/request/request-file.ts';
import type { Printed } from './questions.ts';

interface WrittenPicture {
  readonly svg: NonNullable<Printed['svg']>;
  /** It tells the user about the file. */
  readonly line: string;
}

export function withPathPicture(printed: Printed, flow: Flow | undefined, file: string | undefined): Printed {
  if (file === undefined) return printed;
  const { svg, line } = requestPicture(flow, file);
  return { ...printed, lines: [...printed.lines, line], svg };
}

/** A request has its own picture, which shows all its steps. */
export function flowPicture(
  { flow, still }: NonNullable<ChosenFlow['chosen']>,
  file: string,
  step: number | undefined,
): WrittenPicture {
  if (flow.path !== undefined && step === undefined) return requestPicture(flow, file);
  if (still === undefined)
    throw new Error(`this action has no step ${step ?? 1}. Its last step is ${flow.steps.length}`);
  const text = architectureFile({ picture: drawnRows(still.picture), flow, step: still.step }, { title: flow.title });
  return { svg: { path: file, text }, line: `Wrote the picture of step ${still.step} to ${file}.` };
}

function requestPicture(flow: Flow | undefined, file: string): WrittenPicture {
  if (flow?.path === undefined) throw new Error('this request has no path that --picture could draw');
  return { svg: { path: file, text: requestFile(flow.path) }, line: `Wrote the picture of the request to ${file}.` };
}
