// Measures the UI font on a canvas, once for each font.
import type { Measure } from '../../lab-cluster/pictures/layout-types.ts';
import { memo } from '../store/memo.ts';
import { createFont, type Font, wideFont } from '../layout/font.ts';

const known = new Map<string, Font>();

/** The UI font of the current theme. */
export function measuredFont(): Font {
  return fontOf('--vscode-font-family', 'sans-serif');
}

/**
 * The same for the Application picture, which also uses the font of the editor. It is the same function while the fonts
 * are.
 */
export function drawingMeasure(): Measure {
  return measureWith(measuredFont(), fontOf('--vscode-editor-font-family', 'monospace'));
}

const measureWith = memo(
  (font: Font, mono: Font): Measure =>
    (text, size, face) =>
      face === 'mono' ? mono.width(text, size) : font.width(text, size, face),
);

function fontOf(variable: string, usual: string): Font {
  const family = document.documentElement.style.getPropertyValue(variable) || usual;
  const font = known.get(family) ?? measure(family);
  known.set(family, font);
  return font;
}

function measure(family: string): Font {
  const pen = document.createElement('canvas').getContext('2d');
  if (pen === null) {
    return wideFont;
  }
  return createFont(family, (char, weight) => {
    pen.font = `${weight === 'strong' ? 600 : 400} 100px ${family}`;
    return pen.measureText(char).width;
  });
}
