import { exposeService } from '../../lab/worker-service.ts';
import { ClassifyService } from './classify-service.ts';

exposeService(new ClassifyService());
