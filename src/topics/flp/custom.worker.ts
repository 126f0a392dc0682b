import { exposeService } from '../../lab/worker-service.ts';
import { CustomProtocolService } from './custom-service.ts';

exposeService(new CustomProtocolService());
