/** An exercise with 50 processes takes seconds, so it runs outside the page's thread. */
import { answerQuestion, type Question } from './answer.ts';

addEventListener('message', ({ data }: MessageEvent<Question>) => postMessage(answerQuestion(data)));
postMessage('loaded');
