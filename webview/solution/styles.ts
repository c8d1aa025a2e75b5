// The styles of a solution. They need only the theme of VS Code, so every page can show one.
import { addStyles } from '../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
