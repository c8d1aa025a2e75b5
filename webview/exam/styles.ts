// The styles that the page of mock exams adds to those of the lesson page.
import '../lesson/styles.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
