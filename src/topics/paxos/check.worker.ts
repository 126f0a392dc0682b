import { exposeService } from '../../lab/worker-service.ts';
import { CheckService } from './check-service.ts';

exposeService(new CheckService());
