import { exposeService } from '#core/worker-service.ts';
import { CheckService } from './check-service.ts';

exposeService(new CheckService());
