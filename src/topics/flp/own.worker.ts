import { exposeService } from '../../lab/worker-service.ts';
import { OwnService } from './own-service.ts';

exposeService(new OwnService());
