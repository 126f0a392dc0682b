import { exposeService } from '#core/worker-service.ts';
import { CustomProtocolService } from './custom-service.ts';

exposeService(new CustomProtocolService());
