// Decides how much room the answer gets. A replay has the same room as the cluster at rest, so that the picture below does not move.
import { answerLines, extraFactLines, linesKeptForSteps } from '../layout/answer-room.ts';
import type { Font } from '../layout/font.ts';
import { answerShapeOf, isLowPanel, type PanelInput } from '../layout/panel.ts';
import { memo } from '../store/memo.ts';
import { shownSteps } from '../store/numbered-steps.ts';
import type { RequestStep } from '../store/request-steps.ts';
import { stepText } from '../store/step-text.ts';
import { hasFacts, neighbours, pictureOf, selectionOf } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';

type AnswerRoom = Required<Pick<PanelInput, 'answerLines' | 'hasFacts' | 'extraLines' | 'hasRepair'>>;

export function createSteadyAnswer(): (view: ViewState, width: number, height: number, font: Font) => AnswerRoom {
  const linesOf = (texts: readonly string[], width: number, height: number, font: Font) =>
    answerLines(texts, answerShapeOf(width, height), width, font);
  const stepLines = memo((steps: readonly RequestStep[], width: number, height: number, font: Font) =>
    linesKeptForSteps(linesOf(steps.map(stepText), width, height, font), answerShapeOf(width, height), isLowPanel(height)),
  );
  let atRest = { around: [] as ReturnType<typeof neighbours>, hasFacts: false };
  return (view, width, height, font) => {
    const isReplay = pictureOf(view).step > 0;
    const isSelection = selectionOf(view) !== undefined;
    const shown = isReplay ? atRest : { around: neighbours(view), hasFacts: hasFacts(view) };
    if (!isSelection) atRest = shown;
    const { around } = shown;
    // A selection must not move the picture under the mouse.
    const texts = atRest.around.map(({ text }) => text);
    const facts = around.map(({ saw, decided, wrote }) => [saw, decided, wrote]);
    return {
      answerLines: Math.max(linesOf(texts, width, height, font), stepLines(shownSteps(view), width, height, font)),
      hasFacts: shown.hasFacts,
      extraLines: extraFactLines(facts, width, font),
      hasRepair: around.some(({ repair, page }) => repair !== undefined || page !== undefined),
    };
  };
}
