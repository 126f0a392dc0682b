import { exposeService } from '#core/worker-service.ts';
import { ReplayService } from './replay-service.ts';

exposeService(new ReplayService());
