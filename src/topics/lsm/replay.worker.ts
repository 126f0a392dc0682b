import { exposeService } from '../../lab/worker-service.ts';
import { ReplayService } from './replay-service.ts';

exposeService(new ReplayService());
