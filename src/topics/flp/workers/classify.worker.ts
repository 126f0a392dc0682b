import { exposeService } from '#core/worker-service.ts';
import { ClassifyService } from './classify-service.ts';

exposeService(new ClassifyService());
