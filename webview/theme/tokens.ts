// The colours and fonts of the view, all derived from theme variables of VS Code, and a few global rules.
import { addStyles } from './styles.ts';
import styles from './tokens.css' with { type: 'text' };

addStyles(styles);
