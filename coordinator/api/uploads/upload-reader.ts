// The program that `readUpload` starts.
import { answerAsReader } from '../../../shared/runtime/input/ask-reader.ts';
import { examineUpload } from './examine-upload.ts';

await answerAsReader(examineUpload);
